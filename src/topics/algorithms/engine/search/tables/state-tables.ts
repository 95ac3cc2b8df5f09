import type { Value } from '../../../../../kernel/model/execution.js';
import { IntList } from '../../../../../support/collections/int-list.js';
import { Rows } from '../../../../../support/collections/rows.js';
import { ThrownByAlgorithm } from '../../../algorithm/describe.js';
import { copyMessage, isObject, readingError, sameData } from '../../../algorithm/message.js';
import { catchMisbehaviour } from '../../../algorithm/misbehaviour.js';
import { languageOf } from '../../runtime/language.js';
import { COST } from '../../runtime/work-meter.js';
import type { DeadFields } from '../values/dead-fields.js';
import { InboxEntries, NotAnonymous } from './inbox-entries.js';
import { type PackedDecision, packDecision } from './packed-decision.js';
import { countPermutations, permutationsOf } from './permutations.js';
import type { RecordedStep, RecordingTables } from './step-tables.js';
import {
  type LocalState,
  type Outbox,
  type Sender,
  StepTables,
  type TableContext,
} from './step-tables.js';

interface TableOptions {
  /**
   * How `receive` is kept anonymous, that is, independent of who sent each message. Both kinds hide
   * the senders. `any-order` also checks that every order of an inbox gives the same result, while
   * `given-order` keeps the order of a real execution, and checks that `init` and `send` are the
   * same for every process.
   */
  readonly anonymous?: 'any-order' | 'given-order';
  /** States are kept after the last round, too. */
  readonly keepsLast?: boolean;
  /** Removes the fields that no later step reads. */
  readonly deadFields?: DeadFields;
}

/** What a process sends in a round. */
interface Sent {
  /** The number of the message to each process, or 0 for no message. */
  readonly messages: Int32Array;
  /** The sender's local state afterwards, since `send` may change the state. */
  readonly after: LocalState;
}

/** A call of `receive`, which is row `entry` of the table. */
interface ReceiveCall {
  readonly entry: number;
  readonly local: LocalState;
  readonly round: number;
  readonly inbox: Int32Array;
  readonly process: number;
}

/** Whether this is the first or the second call with these arguments. */
type CallIndex = 0 | 1;

/** The result of a step that is queued for a batch (see `announce`), or that broke a rule. */
const UNKNOWN = -1;

/** The result of a step in which the algorithm threw. Searches may meet millions of those. */
const THREW = -2;

/** The number of steps per round trip, beyond which larger batches save nothing. */
const BATCH = 512;

/**
 * Step tables (`step-tables.ts`) that give equal states the same number. Each function of the
 * algorithm is called once per distinct argument, with a fresh copy. If it returns new objects in
 * its state, it is called twice, so that `Values` can tell them from the constants of the
 * algorithm's module.
 */
export class StateTables extends StepTables implements RecordingTables {
  /** A local state is a row with the state's number in `values`, and the decision. */
  readonly #locals = new Rows(2);
  readonly #localKey = new Int32Array(2);
  readonly #initialStates = new Map<number, LocalState>();
  /** The calls of `send`, as local state, sender and round. `#sent` has their outboxes. */
  readonly #sends = new Rows(3);
  readonly #sendKey = new Int32Array(3);
  readonly #sent = new IntList();
  readonly #key = new Int32Array(this.model.n + 2);
  /** The calls of `receive`, as local state, round and inbox. `#results` has their results. */
  readonly #receiveCalls = new Rows(this.#key.length);
  readonly #results = new IntList();
  /** The two calls of `receive` get separate copies of each message. */
  readonly #inboxes: readonly [InboxEntries, InboxEntries];
  /**
   * Set if the algorithm runs in another process. `announce` then queues calls in `#announced`,
   * which run together when the batch is full, or at the next `receive`.
   */
  readonly #batched = languageOf(this.algorithm).batched;
  #announced: ReceiveCall[] = [];
  /** The objects of the state that the latest call was given. */
  #lent: object[] = [];
  /** Stands for every exception in a batch, since a real run reports the one that matters. */
  #thrown: ThrownByAlgorithm | undefined;
  /** The counts for `shareOfNew`. */
  readonly #keptStates = { all: 0, new: 0 };

  constructor(
    context: TableContext,
    readonly options: TableOptions = {},
  ) {
    super(context, options.anonymous !== undefined);
    const entries = () => new InboxEntries(this.values, this.isAnonymous);
    this.#inboxes = [entries(), entries()];
  }

  /** The number of process steps computed so far. Each send is tried once per sender. */
  get answers(): number {
    return this.#results.size + this.#sent.size * this.model.n;
  }

  /** The fraction of `receive` calls with retained states that gave a new local state. */
  get shareOfNew(): number {
    return this.#keptStates.new / this.#keptStates.all;
  }

  override get isBatched(): boolean {
    return this.#batched !== undefined;
  }

  decisionOf(local: LocalState): PackedDecision {
    return this.#locals.cell(local, 1);
  }

  /** The number that `values` has for the state. */
  numberOf(local: LocalState): number {
    return this.#locals.cell(local, 0);
  }

  stateOf(local: LocalState): unknown {
    return this.values.copyOf(this.numberOf(local));
  }

  stopped(decision: PackedDecision): LocalState {
    return this.#intern(0, decision);
  }

  begin(process: number, input: Value): LocalState {
    const p = this.#isSharedByAll ? 0 : process;
    const key = input * this.model.n + p;
    return (
      this.#initialStates.get(key) ?? this.#initialStates.set(key, this.#begin(p, input)).get(key)!
    );
  }

  send(local: LocalState, sender: number, round: number): Outbox {
    const process = this.#isSharedByAll ? 0 : sender;
    const key = this.#sendKey;
    key[0] = local;
    key[1] = process;
    key[2] = round;
    const entry = this.#sends.intern(key);
    if (entry === this.#sent.size) this.#sent.push(UNKNOWN);
    if (this.#sent.at(entry) === UNKNOWN) {
      const { after, messages } = this.#send(local, process, round);
      this.#sent.set(entry, this.addOutbox(after, messages));
    }
    return this.#sent.at(entry);
  }

  get rows(): number {
    return this.#results.size;
  }

  stepIn(row: number): RecordedStep | undefined {
    const [table, result] = [this.#receiveCalls, this.#results.at(row)];
    if (result < 0) return undefined;
    return { source: table.cell(row, 0), round: table.cell(row, 1), result };
  }

  messageInRow(row: number, from: number): number {
    return this.#receiveCalls.cell(row, 2 + from);
  }

  knownOutbox(local: LocalState, sender: number, round: number): Outbox | undefined {
    const key = this.#sendKey;
    key.set([local, this.#isSharedByAll ? 0 : sender, round]);
    const entry = this.#sends.find(key);
    return entry === undefined || this.#sent.at(entry) === UNKNOWN
      ? undefined
      : this.#sent.at(entry);
  }

  override announceSends(senders: readonly Sender[], round: number): void {
    const steps = senders.map(({ local, process }) => ({ state: this.stateOf(local), process }));
    const onCall = (step: number): void => {
      this.recorder.enter('send', steps[step]!.process, round);
      this.recorder.noteStep();
    };
    // If a call fails, `send` repeats it and so locates the failure.
    catchMisbehaviour(() => this.#batched?.prepareSends({ round, n: this.model.n, steps, onCall }));
  }

  override announce(local: LocalState, round: number, inbox: Int32Array, process: number): void {
    const { size } = this.#results;
    const entry = this.#entryOf(local, round, inbox);
    if (entry < size) return;
    if (this.#announced[0]?.round !== round) this.#announced = [];
    this.#announced.push({ entry, local, round, inbox: inbox.slice(), process });
    if (this.#announced.length === BATCH) this.#receiveAnnounced();
  }

  receive(local: LocalState, round: number, inbox: Int32Array, process: number): LocalState {
    const entry = this.#entryOf(local, round, inbox);
    if (this.#announced.length > 0) this.#receiveAnnounced();
    if (this.#results.at(entry) === THREW && this.#thrown) throw this.#thrown;
    if (this.#results.at(entry) < 0) {
      const { size } = this.#locals;
      this.#results.set(entry, this.#receive({ entry, local, round, inbox, process }));
      if (!this.#discardsState(round)) {
        this.#keptStates.all++;
        this.#keptStates.new += this.#locals.size - size;
      }
    }
    return this.#results.at(entry);
  }

  #entryOf(local: LocalState, round: number, inbox: Int32Array): number {
    const key = this.#key;
    key[0] = local;
    key[1] = round;
    for (let from = 0; from < inbox.length; from++) key[2 + from] = inbox[from]!;
    const entry = this.#receiveCalls.intern(key);
    if (entry === this.#results.size) this.#results.push(UNKNOWN);
    return entry;
  }

  #intern(state: number, decision: PackedDecision): LocalState {
    this.#localKey[0] = state;
    this.#localKey[1] = decision;
    return this.#locals.intern(this.#localKey);
  }

  /** Whether p0's entries for `init` and `send` stand for those of every process. */
  get #isSharedByAll(): boolean {
    return this.options.anonymous === 'given-order';
  }

  #discardsState(round: number): boolean {
    return round === this.model.rounds && !this.options.keepsLast;
  }

  /** The local state for a newly created state. `make` returns a fresh one on each call. */
  #newLocal(
    make: (time: CallIndex) => unknown,
    round: number,
    decided: PackedDecision,
  ): LocalState {
    const { values, options, recorder } = this;
    const state = make(0);
    const decision = this.decide(state, round, decided);
    if (this.#discardsState(round)) return this.stopped(decision);
    if (typeof state === 'function') values.hasFunctionAsState = true;
    if (!isObject(state)) return this.#intern(values.numberOf(state), decision);
    const number = this.#numberOfAnswer(state, () => {
      const second = make(1);
      this.decide(second, round, decided);
      return second;
    });
    return this.#intern(
      options.deadFields?.pruned(number, recorder.process, round) ?? number,
      decision,
    );
  }

  /** A copy of a state for a call that may change it. */
  #mutableCopy(local: LocalState): unknown {
    this.#lent = [];
    return this.values.copyOf(this.numberOf(local), this.#lent);
  }

  /** Numbers a call's resulting state. `repeat` makes the second call, if that is needed. */
  #numberOfAnswer(state: object, repeat: () => unknown): number {
    const number = this.isDeterministic
      ? this.values.numberIfInPlace(state, this.#lent)
      : undefined;
    return number ?? this.values.numberOfAnswer(state, repeat());
  }

  /** Charges for calls of the algorithm, and for the copying since the last charge. */
  #charge(calls: number): void {
    this.recorder.noteStep();
    const each = this.meter.perCall + COST.message * this.model.n;
    this.meter.spend(calls * each + this.values.takeCost());
  }

  #begin(p: number, input: Value): LocalState {
    const local = this.#beginAs(p, input);
    for (let q = 1; this.#isSharedByAll && q < this.model.n; q++)
      if (this.#beginAs(q, input) !== local) throw new NotAnonymous('it stores process numbers');
    return local;
  }

  #beginAs(p: number, input: Value): LocalState {
    const { n, f } = this.model;
    const make = () => {
      this.recorder.enter('init', p, 0);
      this.#lent = [];
      return this.algorithm.init(p, n, f, input);
    };
    return this.#newLocal(make, 0, 0);
  }

  #send(local: LocalState, process: number, round: number): Sent {
    const sent = this.#sendAs(process, local, round);
    if (!this.#isSharedByAll) return sent;
    // Every process must send everyone the message that p0 sends to p1, and reach the same state.
    const message = sent.messages[1] ?? 0;
    for (let p = 0; p < this.model.n; p++) {
      const { messages, after } = p === 0 ? sent : this.#sendAs(p, local, round);
      if (after !== sent.after || messages.some((it, to) => to !== p && it !== message))
        throw new NotAnonymous('its messages depend on process numbers');
    }
    return { messages: sent.messages.fill(message), after: sent.after };
  }

  #sendAs(process: number, local: LocalState, round: number): Sent {
    this.#charge(2);
    this.recorder.enter('send', process, round);
    const messages = new Int32Array(this.model.n);
    const make = () => this.#sendFrom(this.#mutableCopy(local), process, round, messages);
    const state = make();
    const number = isObject(state)
      ? this.#numberOfAnswer(state, make)
      : this.values.numberOf(state);
    return { messages, after: this.#intern(number, this.decisionOf(local)) };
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
      if (message !== last || !isUnchanged(message, copy)) {
        [last, copy] = [message, copyMessage(message)];
        number = this.values.numberOf(copy);
      }
      messages[to] = number;
    }
    return state;
  }

  /** The orders in which an inbox is delivered. They are charged now, as there may be billions. */
  #ordersOf(inbox: Int32Array): Iterable<Int32Array> {
    const messages = this.isAnonymous ? inbox.filter((message) => message !== 0) : inbox;
    const isPermuted = this.options.anonymous === 'any-order';
    this.#charge(isPermuted ? countPermutations(messages) : 1);
    return isPermuted ? permutationsOf(messages) : [messages];
  }

  #receive({ local, round, inbox, process }: ReceiveCall): LocalState {
    let after = UNKNOWN;
    this.#unlessSenderRead(() => {
      for (const order of this.#ordersOf(inbox)) {
        this.recorder.noteStep();
        const make = (time: CallIndex) =>
          this.deliver(this.#mutableCopy(local), round, this.#inboxes[time].listOf(order), process);
        after = assertSameResult(after, this.#newLocal(make, round, this.decisionOf(local)));
      }
    });
    return after;
  }

  /** A hidden sender throws when it is read, and the algorithm may catch or wrap that exception. */
  #unlessSenderRead(calls: () => void): void {
    const isRead = () => this.#inboxes[0].isSenderRead || this.#inboxes[1].isSenderRead;
    try {
      calls();
    } catch (error) {
      if (error instanceof ThrownByAlgorithm && !isRead()) this.#thrown ??= error;
      if (!isRead()) throw error;
    }
    if (isRead()) throw new NotAnonymous('it reads the senders of messages');
  }

  /** If a call fails, nothing is stored, and `receive` repeats each step to locate the failure. */
  #receiveAnnounced(): void {
    const announced = this.#announced.splice(0);
    const results = new Map<number, LocalState>();
    const calls: ReceiveCall[] = [];
    const receiveAll = (): void => {
      for (const call of announced)
        for (const order of this.#ordersOf(call.inbox))
          if (calls.push({ ...call, inbox: order.slice() }) === BATCH)
            this.#receiveBatch(calls.splice(0), results);
      if (calls.length > 0) this.#receiveBatch(calls, results);
    };
    if (catchMisbehaviour(() => this.#unlessSenderRead(receiveAll))) return;
    for (const [entry, after] of results) this.#results.set(entry, after);
  }

  /**
   * Makes the calls in one round trip, and adds each entry's local state or `THREW` to `results`.
   */
  #receiveBatch(calls: readonly ReceiveCall[], results: Map<number, LocalState>): void {
    const { round } = calls[0]!;
    const keepsStates = !this.#discardsState(round);
    const steps = calls.map(({ local, inbox }) => ({
      state: this.stateOf(local),
      inbox: this.#inboxes[0].listOf(inbox),
      isAsked: this.callsDecide(round, this.decisionOf(local)),
    }));
    const onCall = (step: number, called: 'receive' | 'decide'): void => {
      this.recorder.enter(called, calls[step]!.process, round);
      this.recorder.noteStep();
    };
    const answers = this.#batched!.receiveAll({ round, keepsStates, steps, onCall });
    for (const [i, result] of answers.entries()) {
      const { entry, local } = calls[i]!;
      if (result === undefined || results.get(entry) === THREW) {
        results.set(entry, THREW);
        continue;
      }
      const { state, answer } = result;
      const decision = steps[i]!.isAsked
        ? packDecision(answer, round, this.model)
        : this.decisionOf(local);
      const after = this.#intern(keepsStates ? this.values.numberOf(state) : 0, decision);
      results.set(entry, assertSameResult(results.get(entry) ?? UNKNOWN, after));
    }
  }
}

/** @throws NotAnonymous if another order of the same inbox gave a different result */
function assertSameResult(before: LocalState, after: LocalState): LocalState {
  if (before === UNKNOWN || before === after) return after;
  throw new NotAnonymous('its states depend on the order of messages');
}

function isUnchanged(message: unknown, copy: unknown): boolean {
  try {
    return sameData(message, copy);
  } catch (error) {
    throw readingError(error);
  }
}
