import { addToGroup } from '../../../../../support/collections/groups.js';
import type { Received } from '../../../algorithm/algorithm.js';
import { copyMessage, isSameList, NotPlainData, sameData } from '../../../algorithm/message.js';

/**
 * The messages of one round. A broadcast is stored once, so an inbox is a copy of the broadcast
 * list, minus the owner's own message and plus any messages addressed only to the owner.
 */
export class Mailbox {
  readonly #toAll: Received<unknown>[] = [];
  readonly #toOne = new Map<number, Received<unknown>[]>();

  /**
   * @param n how many processes there are
   * @param receivers the processes that take their step in the round, in increasing order
   */
  constructor(
    readonly n: number,
    readonly receivers: readonly number[],
  ) {}

  /**
   * Gets the message from `from` to every other process, and keeps those addressed to `reached`, a
   * subset of the receivers. Processes must send in increasing order.
   * @returns the number of messages, whether or not they arrive
   * @throws NotPlainData if a message is not plain data, or changes from one receiver to the next
   */
  send(from: number, reached: readonly number[], messageTo: (to: number) => unknown): number {
    const first = from === 0 ? 1 : 0;
    const message = first < this.n ? messageTo(first) : undefined;
    const sent = toEntry(from, message);
    let next: unknown;
    let to = first + 1;
    for (; to < this.n; to++) {
      if (to === from) continue;
      next = messageTo(to);
      if (next !== message) break;
    }
    checkUnchanged(sent, message);
    if (to < this.n) return this.#sendIndividually(from, reached, messageTo, { sent, to, next });
    if (sent === undefined) return 0;
    this.#put(sent, reached);
    return this.n - 1;
  }

  /** Continues `send` when `to` is the first receiver to get a different message. */
  #sendIndividually(
    from: number,
    reached: readonly number[],
    messageTo: (to: number) => unknown,
    start: {
      readonly sent: Received<unknown> | undefined;
      readonly to: number;
      readonly next: unknown;
    },
  ): number {
    const all = new Array<Received<unknown> | undefined>(this.n).fill(start.sent);
    let message = start.next;
    let sent = toEntry(from, message);
    for (let to = start.to; to < this.n; to++) {
      const next = to === start.to ? message : to === from ? undefined : messageTo(to);
      if (to !== from && next !== message) {
        checkUnchanged(sent, message);
        [message, sent] = [next, toEntry(from, next)];
      }
      all[to] = sent;
    }
    checkUnchanged(sent, message);
    for (const to of reached) if (all[to] !== undefined) addToGroup(this.#toOne, to, all[to]);
    return all.reduce((count, it, to) => (it === undefined || to === from ? count : count + 1), 0);
  }

  #put(sent: Received<unknown>, reached: readonly number[]): void {
    const { receivers } = this;
    const isToAll = reached.length === receivers.length - (receivers.includes(sent.from) ? 1 : 0);
    if (isToAll) this.#toAll.push(sent);
    else for (const to of reached) addToGroup(this.#toOne, to, sent);
  }

  /** The messages that `to` receives, sorted by sender. Returns a new list on every call. */
  inbox(to: number): Received<unknown>[] {
    const inbox = this.#toAll.slice();
    const own = position(inbox, to);
    if (inbox[own]?.from === to) inbox.splice(own, 1);
    for (const it of this.#toOne.get(to) ?? []) inbox.splice(position(inbox, it.from), 0, it);
    return inbox;
  }

  /** Whether `list` still equals what `to` received. */
  isInbox(to: number, list: readonly Received<unknown>[]): boolean {
    return this.#toOne.has(to)
      ? isSameList(list, this.inbox(to))
      : isWithoutOwn(list, this.#toAll, to);
  }
}

/**
 * Whether `list` equals `all` without the message from `own`. This runs after every step of every
 * process, so it does not allocate.
 */
function isWithoutOwn(
  list: readonly unknown[],
  all: readonly Received<unknown>[],
  own: number,
): boolean {
  let i = 0;
  for (const it of all) {
    if (it.from === own) continue;
    if (list[i++] !== it) return false;
  }
  return i === list.length;
}

/** What an inbox holds for a message: a frozen copy with its sender. */
export function toEntry(from: number, message: unknown): Received<unknown> | undefined {
  return message === undefined ? undefined : Object.freeze({ from, message: copyMessage(message) });
}

/** Detects an object that was sent, modified and then sent again. */
function checkUnchanged(sent: Received<unknown> | undefined, message: unknown): void {
  if (sent !== undefined && !sameData(sent.message, message))
    throw new NotPlainData('an object that changes after it was sent');
}

/** The index or insertion point of the message from `from` in a list sorted by sender. */
function position(list: readonly Received<unknown>[], from: number): number {
  let [low, high] = [0, list.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (list[middle]!.from < from) low = middle + 1;
    else high = middle;
  }
  return low;
}
