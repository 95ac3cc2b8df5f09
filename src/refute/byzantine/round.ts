import { Rows } from '../../collections/rows.js';
import type { Work } from '../../work.js';
import type { StepTables } from '../merging/step-tables.js';
import { BYZANTINE, combinations, type StandingSets, type StateProduct } from './products.js';

/** The standings of a process, out of a given set, in which it sends the same messages. */
export interface SendingClass {
  /** The message to each process. */
  readonly messages: Int32Array;
  /** The set of these standings, before sending. */
  readonly set: number;
  /** Each member's standing afterwards, since `send` may change the state. */
  readonly afterSending: readonly number[];
}

/** The messages that the Byzantine process `from` may send to `to`. 0 means no message. */
export type MessageChoices = (from: number, to: number) => readonly number[];

/** What the correct processes send in one round. */
export class RoundSending {
  /** For each process, every message that it was seen to send. */
  readonly sent: readonly Set<number>[];
  readonly #classes: readonly Map<number, readonly SendingClass[]>[];

  constructor(
    readonly tables: StepTables,
    readonly sets: StandingSets,
    readonly round: number,
  ) {
    const { n } = tables.model;
    this.sent = Array.from({ length: n }, () => new Set());
    const forging = [
      { messages: new Int32Array(n).fill(BYZANTINE), set: BYZANTINE, afterSending: [] },
    ];
    this.#classes = Array.from({ length: n }, () => new Map([[BYZANTINE, forging]]));
  }

  /** Splits each process's set by what the process sends. */
  classesIn(product: StateProduct): readonly (readonly SendingClass[])[] {
    return this.#classes.map((known, p) => {
      const set = product[p]!;
      if (!known.has(set)) known.set(set, this.#split(set, p));
      return known.get(set)!;
    });
  }

  #split(set: number, p: number): readonly SendingClass[] {
    const { tables, sets } = this;
    const classes = new Map<string, { messages: Int32Array; standings: number[] }>();
    for (const standing of sets.members(set)) {
      tables.recorder.noteStep();
      const outbox = tables.send(standing, p, this.round);
      const messages = new Int32Array(tables.model.n).map((_, to) => tables.messageIn(outbox, to));
      const key = messages.join();
      if (!classes.has(key)) classes.set(key, { messages, standings: [] });
      classes.get(key)!.standings.push(standing);
      for (const message of messages) if (message !== 0) this.sent[p]!.add(message);
    }
    return Array.from(classes.values(), ({ messages, standings }) => ({
      messages,
      set: sets.numberOf(standings),
      afterSending: standings.map((it) => tables.standingAfter(tables.send(it, p, this.round))),
    }));
  }
}

/** One step of a correct process: its standing before the round, and its inbox. */
export interface ReceiverStep {
  readonly standing: number;
  readonly inbox: Int32Array;
}

/**
 * One round for one set of Byzantine processes. Once it is fixed what the correct processes send,
 * the adversary chooses for each receiver separately, so the successors form a product again.
 */
export class RoundReceiving {
  /** A key is a receiver's inbox, followed by the receiver and its set. */
  readonly #keys: Rows;
  readonly #key: Int32Array;
  readonly #inbox: Int32Array;
  readonly #nextSets: number[] = [];

  /** @param step is called for every step of a receiver, and returns whether it is time to yield */
  constructor(
    readonly sending: RoundSending,
    readonly byzantine: readonly number[],
    readonly choices: MessageChoices,
    readonly step: () => boolean,
  ) {
    const { n } = sending.tables.model;
    this.#inbox = new Int32Array(n);
    this.#key = new Int32Array(n + 2);
    this.#keys = new Rows(this.#key.length);
  }

  /** Writes each process's set of next standings to `next`. */
  *successors(classes: readonly SendingClass[], next: StateProduct): Work<void> {
    const [key, n] = [this.#key, classes.length];
    for (let p = 0; p < n; p++) {
      const { set, afterSending } = classes[p]!;
      if (set === BYZANTINE) continue;
      for (let q = 0; q < n; q++) key[q] = classes[q]!.messages[p]!;
      key[n] = p;
      key[n + 1] = set;
      const index = this.#keys.intern(key);
      if (index === this.#nextSets.length)
        this.#nextSets.push(yield* this.#reached(afterSending, this.#inboxes(classes, p), p));
      next[p] = this.#nextSets[index]!;
    }
  }

  /** A step that takes `p` to `target`, which must be among its successors. */
  stepTo(classes: readonly SendingClass[], p: number, target: number): ReceiverStep {
    const { tables, sets, round } = this.sending;
    const { set, afterSending } = classes[p]!;
    for (const inbox of this.#inboxes(classes, p)) {
      const i = afterSending.findIndex((it) => tables.receive(it, round, inbox, p) === target);
      if (i >= 0) return { standing: sets.members(set)[i]!, inbox: inbox.slice() };
    }
    throw new Error('no step leads from a state to its successor');
  }

  *#reached(standings: readonly number[], inboxes: Iterable<Int32Array>, p: number): Work<number> {
    const { tables, sets, round } = this.sending;
    const reached = new Set<number>();
    for (const inbox of inboxes)
      for (let i = 0; i < standings.length; i++) {
        reached.add(tables.receive(standings[i]!, round, inbox, p));
        if (this.step()) yield 0;
      }
    return sets.numberOf(reached);
  }

  /** Every inbox that the adversary can give `p`. The array is reused. */
  *#inboxes(classes: readonly SendingClass[], p: number): Generator<Int32Array> {
    const [byzantine, inbox] = [this.byzantine, this.#inbox];
    for (let q = 0; q < inbox.length; q++) inbox[q] = classes[q]!.messages[p]!;
    for (const forged of combinations(byzantine.map((q) => this.choices(q, p)))) {
      for (let i = 0; i < forged.length; i++) inbox[byzantine[i]!] = forged[i]!;
      yield inbox;
    }
  }
}
