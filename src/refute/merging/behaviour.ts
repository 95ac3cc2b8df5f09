import { inspect } from 'node:util';
import { IntList } from '../../collections/int-list.js';
import { Rows } from '../../collections/rows.js';
import type { Value } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import type { Algorithm, Received } from '../algorithm/algorithm.js';
import { copyMessage, sameData } from '../algorithm/message.js';
import type { Recorder } from '../algorithm/recorder.js';
import { type Outbox, StepTables } from './step-tables.js';
import type { PackedDecision } from './tally.js';
import { isObject, Values } from './values.js';

/** What a process sends in a round. */
interface Sent {
  /** The id of the message to each process, or 0 for no message. */
  readonly messages: Int32Array;
  /** The sender's standing afterwards, since `send` may change the state. */
  readonly standing: number;
}

/**
 * The algorithm depends on process numbers or message order, or checking this would take too long.
 */
export class NotAnonymous extends Error {}

interface TableOptions {
  /** Inboxes keep the order of a real execution, so an anonymous algorithm may depend on it. */
  readonly keepsOrder?: boolean;
  /** Only `receive` is anonymous, while `init` and `send` run per process. See `Lockstep`. */
  readonly keepsNumbers?: boolean;
  /** States are kept after the last round, too. */
  readonly keepsLast?: boolean;
  /** See `Values`. */
  readonly mostParts?: number;
}

/** Whether this is the first or the second call with these arguments. */
type Time = 0 | 1;

/**
 * Step tables that identify equal states. Each function of the algorithm is called once per
 * distinct argument, with a fresh copy. If it returns an object state, it is called twice, as
 * `Values` requires.
 *
 * An anonymous algorithm depends neither on process numbers nor on message order. Every call checks
 * this.
 */
export class Behaviour extends StepTables {
  readonly #standings = new Rows(2);
  readonly #standingKey = new Int32Array(2);
  readonly #begun: { readonly p: number; readonly input: Value; readonly standing: number }[] = [];
  readonly #sends = new Rows(3);
  readonly #sendKey = new Int32Array(3);
  readonly #sent = new IntList();
  readonly #receipts: Rows;
  readonly #received = new IntList();
  /** The delivered messages, for each of the two calls to `receive`. */
  readonly #entries = [new Map<number, Received<unknown>[]>(), new Map()] as const;
  readonly #key: Int32Array;
  readonly #kept = { all: 0, new: 0 };
  #isSenderRead = false;

  constructor(
    algorithm: Algorithm,
    model: Model,
    isAnonymous: boolean,
    recorder: Recorder,
    readonly options: TableOptions = {},
  ) {
    super(algorithm, model, isAnonymous, recorder, new Values(options.mostParts));
    this.#key = new Int32Array(model.n + 2);
    this.#receipts = new Rows(this.#key.length);
  }

  /** The number of process steps computed so far. Each send is tried once per sender. */
  get answers(): number {
    return this.#received.size + this.#sent.size * this.model.n;
  }

  /** The number of distinct standings so far. */
  get standings(): number {
    return this.#standings.size;
  }

  /** The fraction of `receive` calls with retained states that gave a new standing. */
  get shareOfNew(): number {
    return this.#kept.new / this.#kept.all;
  }

  decisionOf(standing: number): PackedDecision {
    return this.#standings.cell(standing, 1);
  }

  /** The standing of a process that reaches `state` in `round`, given its earlier decision. */
  #standingOf(state: unknown, round: number, decided: PackedDecision): number {
    const decision = this.decide(state, round, decided);
    return this.#intern(this.#isOver(round) ? 0 : this.values.numberOf(state), decision);
  }

  #intern(state: number, decision: PackedDecision): number {
    this.#standingKey[0] = state;
    this.#standingKey[1] = decision;
    return this.#standings.intern(this.#standingKey);
  }

  /** The standing for a newly created state. `make` returns a fresh one on each call. */
  #newStanding(make: (time: Time) => unknown, round: number, decided: PackedDecision): number {
    const state = make(0);
    if (!isObject(state) || this.#isOver(round)) return this.#standingOf(state, round, decided);
    const decision = this.decide(state, round, decided);
    const again = make(1);
    this.decide(again, round, decided);
    return this.#intern(this.values.numberOfAnswer(state, again), decision);
  }

  get #isOneForAll(): boolean {
    return this.isAnonymous && !this.options.keepsNumbers;
  }

  #isOver(round: number): boolean {
    return round === this.model.rounds && !this.options.keepsLast;
  }

  begin(process: number, input: Value): number {
    const p = this.#isOneForAll ? 0 : process;
    const known = this.#begun.find((it) => it.p === p && it.input === input);
    if (known) return known.standing;
    const standing = this.#begin(p, input);
    this.#begun.push({ p, input, standing });
    return standing;
  }

  send(standing: number, sender: number, round: number): Outbox {
    const process = this.#isOneForAll ? 0 : sender;
    const key = this.#sendKey;
    key[0] = standing;
    key[1] = process;
    key[2] = round;
    const call = this.#sends.intern(key);
    if (call === this.#sent.size) {
      const sent = this.#send(standing, process, round);
      this.#sent.push(this.addOutbox(sent.standing, sent.messages));
    }
    return this.#sent.at(call);
  }

  receive(standing: number, round: number, inbox: Int32Array, process: number): number {
    const key = this.#key;
    key[0] = standing;
    key[1] = round;
    for (let from = 0; from < inbox.length; from++) key[2 + from] = inbox[from]!;
    const call = this.#receipts.intern(key);
    if (call === this.#received.size) {
      this.recorder.enter('receive', process, round);
      this.recorder.noteStep();
      const { size } = this.#standings;
      this.#received.push(this.#receive(standing, round, inbox));
      if (!this.#isOver(round)) {
        this.#kept.all++;
        this.#kept.new += this.#standings.size - size;
      }
    }
    return this.#received.at(call);
  }

  #begin(p: number, input: Value): number {
    if (!this.#isOneForAll) return this.#beginAs(p, input);
    const standing = this.#beginAs(0, input);
    for (let q = 1; q < this.model.n; q++)
      if (this.#beginAs(q, input) !== standing) throw new NotAnonymous();
    return standing;
  }

  #beginAs(p: number, input: Value): number {
    const { n, f } = this.model;
    this.recorder.enter('init', p, 0);
    return this.#newStanding(() => this.algorithm.init(p, n, f, input), 0, 0);
  }

  #send(standing: number, process: number, round: number): Sent {
    const { model } = this;
    const sent = this.#sendAs(process, standing, round);
    if (!this.#isOneForAll) return sent;
    const message = sent.messages[1] ?? 0;
    for (let p = 0; p < model.n; p++) {
      const { messages, standing: after } = p === 0 ? sent : this.#sendAs(p, standing, round);
      if (after !== sent.standing || messages.some((it, to) => to !== p && it !== message))
        throw new NotAnonymous();
    }
    return { messages: sent.messages.fill(message), standing: sent.standing };
  }

  #sendAs(process: number, standing: number, round: number): Sent {
    this.recorder.enter('send', process, round);
    const messages = new Int32Array(this.model.n);
    const make = () => this.#sendFrom(this.stateOf(standing), process, round, messages);
    const state = make();
    const number = isObject(state)
      ? this.values.numberOfAnswer(state, make())
      : this.values.numberOf(state);
    return { messages, standing: this.#intern(number, this.decisionOf(standing)) };
  }

  /**
   * Calls `send` for every other process in turn, as a real execution does, and returns the state.
   */
  #sendFrom(state: unknown, process: number, round: number, messages: Int32Array): unknown {
    const { algorithm, model } = this;
    let [last, copy, number]: [unknown, unknown, number] = [undefined, undefined, 0];
    for (let to = 0; to < model.n; to++) {
      if (to === process) continue;
      const message = algorithm.send(state, round, to);
      // Most algorithms send the same object to all processes.
      if (message !== last || !sameData(message, copy)) {
        [last, copy] = [message, copyMessage(message)];
        number = this.values.numberOf(copy);
      }
      messages[to] = number;
    }
    return state;
  }

  #receive(standing: number, round: number, inbox: Int32Array): number {
    if (!this.isAnonymous) return this.#receiveInOrder(standing, round, inbox);
    const messages = inbox.filter((message) => message !== 0);
    const orders = this.options.keepsOrder ? [messages] : ordersOf(messages);
    try {
      const after = orders.map((order) => this.#receiveInOrder(standing, round, order));
      if (!this.#isSenderRead && new Set(after).size === 1) return after[0]!;
    } catch (error) {
      if (!this.#isSenderRead) throw error;
    }
    throw new NotAnonymous();
  }

  #receiveInOrder(standing: number, round: number, inbox: Int32Array): number {
    const make = (time: Time) => {
      const received: Received<unknown>[] = [];
      for (let from = 0; from < inbox.length; from++)
        if (inbox[from] !== 0) received.push(this.#entry(inbox[from]!, from, time));
      return this.deliver(this.stateOf(standing), round, received);
    };
    return this.#newStanding(make, round, this.decisionOf(standing));
  }

  stateOf(standing: number): unknown {
    return this.values.copyOf(this.#standings.cell(standing, 0));
  }

  /** A message as delivered from a process. The entry is frozen, so it can be cached. */
  #entry(message: number, from: number, time: Time): Received<unknown> {
    let entries = this.#entries[time].get(message);
    if (entries === undefined) {
      entries = [];
      this.#entries[time].set(message, entries);
    }
    entries[from] ??= this.#newEntry(this.values.copyOf(message), from);
    return entries[from];
  }

  #newEntry(message: unknown, from: number): Received<unknown> {
    if (!this.isAnonymous) return Object.freeze({ from, message });
    // The sender is made up, so the algorithm must not go on. It may catch the error, though.
    const noteReading = (): never => {
      this.#isSenderRead = true;
      throw new NotAnonymous();
    };
    return Object.freeze({
      get from() {
        return noteReading();
      },
      message,
      // Printing the entry reveals the sender without triggering an accessor.
      get [inspect.custom]() {
        return noteReading();
      },
    });
  }
}

/** Maximum number of permutations to list. */
const MOST_ORDERS = 2000;

/** All distinct permutations of a list of numbers, or none if there are more than 2000. */
export function ordersOf(list: Int32Array): readonly Int32Array[] {
  const orders: Int32Array[] = [];
  for (let next: Int32Array | undefined = list.toSorted(); next; next = nextOrder(next)) {
    if (orders.length === MOST_ORDERS) return [];
    orders.push(next);
  }
  return orders;
}

/** The next permutation in lexicographic order (Knuth 7.2.1.2, algorithm L). */
function nextOrder(order: Int32Array): Int32Array | undefined {
  let low = order.length - 2;
  while (low >= 0 && order[low]! >= order[low + 1]!) low--;
  if (low < 0) return undefined;
  let high = order.length - 1;
  while (order[high]! <= order[low]!) high--;
  const next = order.slice();
  next[low] = order[high]!;
  next[high] = order[low]!;
  next.subarray(low + 1).reverse();
  return next;
}
