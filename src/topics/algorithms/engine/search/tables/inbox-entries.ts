import { inspect } from 'node:util';
import type { Received } from '../../../algorithm/algorithm.js';
import type { Values } from '../values/values.js';

/** The algorithm depends on process numbers or on message order. The message says how. */
export class NotAnonymous extends Error {}

/** Turns numbered inboxes into the lists that `receive` gets. Entries are frozen, and cached. */
export class InboxEntries {
  readonly #entries = new Map<number, Received<unknown>[]>();
  /** Set if the algorithm tried to read a hidden sender, even if it caught the exception. */
  isSenderRead = false;

  /**
   * @param hidesSenders whether reading `from` throws `NotAnonymous`. A search that treats
   * processes as interchangeable needs this, because its inbox positions are not the real senders
   */
  constructor(
    readonly values: Values,
    readonly hidesSenders: boolean,
  ) {}

  listOf(inbox: Int32Array): Received<unknown>[] {
    const list: Received<unknown>[] = [];
    let [last, entries]: [number, Received<unknown>[]] = [0, list];
    for (let from = 0; from < inbox.length; from++) {
      const message = inbox[from]!;
      if (message === 0) continue;
      if (message !== last) entries = this.#entriesOf(message);
      last = message;
      entries[from] ??= this.#newEntry(this.values.copyOf(message), from);
      list.push(entries[from]!);
    }
    return list;
  }

  #entriesOf(message: number): Received<unknown>[] {
    return this.#entries.get(message) ?? this.#entries.set(message, []).get(message)!;
  }

  #newEntry(message: unknown, from: number): Received<unknown> {
    if (!this.hidesSenders) return Object.freeze({ from, message });
    const entry = Object.defineProperty({}, 'from', this.#hidden);
    // Printing the entry reveals the sender without triggering an accessor.
    Object.defineProperty(Object.assign(entry, { message }), inspect.custom, this.#hidden);
    return Object.freeze(entry) as Received<unknown>;
  }

  /** All entries share this accessor, because V8 gives objects with different ones slow shapes. */
  readonly #hidden: PropertyDescriptor = {
    enumerable: true,
    get: () => {
      this.isSenderRead = true;
      throw new NotAnonymous('it reads the senders of messages');
    },
  };
}
