import type { Value } from '../../../../../kernel/model/execution.js';
import { IntList } from '../../../../../support/collections/int-list.js';
import { Rows } from '../../../../../support/collections/rows.js';
import type { Received } from '../../../algorithm/algorithm.js';
import { NotPlainData } from '../../../algorithm/message.js';
import { Misbehaviour } from '../../../algorithm/misbehaviour.js';
import { COST } from '../../runtime/work-meter.js';
import { MessageNumbers } from '../values/message-numbers.js';
import type { PackedDecision } from './packed-decision.js';
import { RepeatSample } from './repeat-sample.js';
import type { RecordedStep, RecordingTables } from './step-tables.js';
import { type LocalState, type Outbox, StepTables, type TableContext } from './step-tables.js';

/**
 * A history is the number of a row, which has one of three forms:
 * - `[START, process, input]` before the first round;
 * - `[previous history, message from p0, message from p1, …]` after a round;
 * - `[END, decision]` for a process that takes no more steps.
 */
const [START, END] = [-1, -2];
const UNSENT = -1;
/** The decision of a history whose step is under way, or threw. */
const UNKNOWN = -1;

/** A state is stored after this many replays, which together cost about as much as storing it. */
const MAX_REPLAYS = 4;

/** States made of many small objects are slower to copy than to compute, so they are not stored. */
const MIN_PARTS_PER_OBJECT = 4;

/** Maximum number of messages cached as objects. */
const MAX_ENTRIES = 1 << 12;

/**
 * Step tables (`step-tables.ts`) for a full-information algorithm, whose states are too large and
 * too rarely equal to be worth comparing. A local state is a process's history (its input and every
 * inbox), so only equal views are merged. When a state is needed, the process is replayed with all
 * the calls of a real execution, from `init` or from a copy of a frequently used state.
 * @lemma L1
 */
export class HistoryTables extends StepTables implements RecordingTables {
  /** Estimates whether comparing states would be faster after all. */
  readonly sample = new RepeatSample();
  readonly #messages = new MessageNumbers();
  readonly #key = new Int32Array(Math.max(this.model.n, 2) + 1);
  readonly #histories = new Rows(this.#key.length);
  readonly #decisions = new IntList();
  readonly #outboxes = new IntList();
  /** The post-send state's replay count or, once stored, −1 minus its number in `values`. */
  readonly #stored = new IntList();
  /** The local state after the last round, by decision. */
  readonly #ends: number[] = [];
  readonly #sent = new Int32Array(this.model.n);
  readonly #entries = new Map<number, Received<unknown>>();
  /** For each process, the state that sent most recently. The next `receive` reuses it. */
  readonly #spare: ({ readonly history: number; readonly state: unknown } | undefined)[] = [];

  constructor(context: TableContext) {
    super(context, false);
  }

  get rows(): number {
    return this.#histories.size;
  }

  begin(process: number, input: Value): number {
    this.#key.fill(0).set([START, process, input]);
    return this.#localOf(this.#internHistory(process, 0, 0), 0);
  }

  send(history: number, sender: number, round: number): Outbox {
    if (this.#outboxes.at(history) === UNSENT) {
      const state = this.#replay(history, sender, round - 1);
      this.#outboxes.set(history, this.addOutbox(history, this.#sendFrom(state, sender, round)));
      this.#spare[sender] = { history, state };
    }
    return this.#outboxes.at(history);
  }

  receive(history: number, round: number, inbox: Int32Array, process: number): number {
    this.#key[0] = history;
    // With n=1, the inbox does not overwrite the input that `begin` left in this cell.
    this.#key[2] = 0;
    for (let from = 0; from < inbox.length; from++) this.#key[1 + from] = inbox[from]!;
    return this.#localOf(this.#internHistory(process, round, this.decisionOf(history)), round);
  }

  stepIn(history: number): RecordedStep | undefined {
    const source = this.#histories.cell(history, 0);
    if (source < 0 || this.decisionOf(history) === UNKNOWN) return undefined;
    const [, round] = this.#processAndRoundOf(history);
    return { source, round, result: history };
  }

  messageInRow(history: number, from: number): number {
    return this.#histories.cell(history, 1 + from);
  }

  knownOutbox(history: number, sender: number): Outbox | undefined {
    const outbox = this.#outboxes.at(history);
    return outbox === UNSENT || this.#processAndRoundOf(history)[0] !== sender ? undefined : outbox;
  }

  decisionOf(history: number): PackedDecision {
    return this.#decisions.at(history);
  }

  stateOf(history: number): unknown {
    return this.#replay(history, ...this.#processAndRoundOf(history), true);
  }

  override numberOfMessage(message: unknown): number {
    return this.#messages.numberOf(message);
  }

  override copyOfMessage(number: number): unknown {
    return this.#messages.copyOf(number);
  }

  /** Interns the history in `#key`. Its state is computed only if `decide` must be called now. */
  #internHistory(process: number, round: number, decided: PackedDecision): number {
    const history = this.#histories.intern(this.#key);
    const isLastRound = round === this.model.rounds;
    if (history === this.#decisions.size) this.#add(UNKNOWN);
    if (this.decisionOf(history) === UNKNOWN) {
      this.recorder.noteStep();
      this.meter.spend(this.values.takeCost());
      const isNeeded = isLastRound || this.callsDecide(round, decided);
      const state = isNeeded ? this.#stateBeforeDecide(history, process, round, false) : undefined;
      this.#decisions.set(history, this.decide(state, round, decided));
      if (!isLastRound && this.sample.shouldSample(round))
        this.sample.add(round, process, this.#numberOfState(history));
    }
    return history;
  }

  #localOf(history: number, round: number): number {
    return round === this.model.rounds ? this.stopped(this.decisionOf(history)) : history;
  }

  #numberOfState(history: number): number {
    return this.values.numberOfAnswer(this.stateOf(history), this.stateOf(history));
  }

  stopped(decision: PackedDecision): LocalState {
    if (this.#ends[decision] === undefined) {
      this.#key.fill(0).set([END, decision]);
      this.#ends[decision] = this.#histories.intern(this.#key);
      this.#add(decision);
    }
    return this.#ends[decision];
  }

  #add(decision: PackedDecision): void {
    this.#decisions.push(decision);
    this.#outboxes.push(UNSENT);
    this.#stored.push(0);
  }

  #processAndRoundOf(history: number): [process: number, round: number] {
    let [first, round] = [history, 0];
    for (; this.#histories.cell(first, 0) !== START; round++)
      first = this.#histories.cell(first, 0);
    return [this.#histories.cell(first, 1), round];
  }

  #decidedBefore(history: number): PackedDecision {
    const before = this.#histories.cell(history, 0);
    return before === START ? 0 : this.decisionOf(before);
  }

  /**
   * The state at the end of the round. With `isUnshared`, it shares no message with another state.
   */
  #replay(history: number, process: number, round: number, isUnshared = false): unknown {
    const state = this.#stateBeforeDecide(history, process, round, isUnshared);
    if (this.decide(state, round, this.#decidedBefore(history)) !== this.decisionOf(history))
      throw new Misbehaviour('it decides differently on the same view');
    return state;
  }

  /** The state before `decide` is called, which may change it. */
  #stateBeforeDecide(
    history: number,
    process: number,
    round: number,
    isUnshared: boolean,
  ): unknown {
    if (round === 0) return this.#init(process, this.#histories.cell(history, 2));
    const state = this.#afterSending(this.#histories.cell(history, 0), process, round, isUnshared);
    return this.#receiveIn(state, history, process, round, isUnshared);
  }

  #init(process: number, input: Value): unknown {
    this.recorder.enter('init', process, 0);
    return this.algorithm.init(process, this.model.n, this.model.f, input);
  }

  #receiveIn(state: unknown, history: number, process: number, round: number, isUnshared: boolean) {
    const inbox: Received<unknown>[] = [];
    let parts = 0;
    for (let from = 0; from < this.model.n; from++) {
      const message = this.#histories.cell(history, 1 + from);
      if (message === 0) continue;
      inbox.push(isUnshared ? this.#newEntry(message, from) : this.#entry(message, from, round));
      parts += this.#messages.sizeOf(message);
    }
    // A state holds every message received, so a step costs about as much as reading its inbox.
    this.meter.spend(COST.call + COST.part * parts);
    return this.deliver(state, round, inbox, process);
  }

  /**
   * The state after sending in `round`, from the cheapest source: the spare state, a stored copy,
   * or a replay. A state that is replayed often gets stored.
   */
  #afterSending(history: number, process: number, round: number, isUnshared: boolean): unknown {
    const spare = this.#spare[process];
    if (spare?.history === history && !isUnshared) {
      this.#spare[process] = undefined;
      return spare.state;
    }
    const stored = this.#stored.at(history);
    if (stored < 0) return this.values.copyOf(-1 - stored);
    this.#stored.set(history, stored + 1);
    const { partsRead, objectsRead } = this.values;
    if (stored < MAX_REPLAYS || partsRead < MIN_PARTS_PER_OBJECT * objectsRead)
      return this.#replaySending(history, process, round, isUnshared);
    // `Values` needs two independent results to tell new objects from the module's constants.
    const state = this.#replaySending(history, process, round, true);
    const replayed = this.#replaySending(history, process, round, true);
    this.#stored.set(history, -1 - this.values.numberOfAnswer(state, replayed));
    return state;
  }

  #replaySending(history: number, process: number, round: number, isUnshared: boolean): unknown {
    const state = this.#replay(history, process, round - 1, isUnshared);
    this.#sendUnread(state, process, round);
    return state;
  }

  /** Calls `send` only for its effect on the state, and ignores the messages. */
  #sendUnread(state: unknown, process: number, round: number): void {
    this.recorder.enter('send', process, round);
    for (let to = 0; to < this.model.n; to++)
      if (to !== process) this.algorithm.send(state, round, to);
  }

  /** The message to each process, in a buffer that the next call overwrites. See `Mailbox.send`. */
  #sendFrom(state: unknown, process: number, round: number): Int32Array {
    this.recorder.enter('send', process, round);
    let last: unknown;
    let number = 0;
    for (let to = 0; to < this.model.n; to++) {
      const message = to === process ? last : this.algorithm.send(state, round, to);
      if (message !== last) {
        this.#assertUnchanged(last, number);
        last = message;
        number = this.#messages.numberOf(message);
      }
      this.#sent[to] = to === process ? 0 : number;
    }
    this.#assertUnchanged(last, number);
    return this.#sent;
  }

  #assertUnchanged(message: unknown, number: number): void {
    if (this.#messages.numberOf(message) !== number)
      throw new NotPlainData('an object that changes after it was sent');
  }

  /** Sender and round are part of the key, so no process receives one object twice. */
  #entry(message: number, from: number, round: number): Received<unknown> {
    const key = (message * this.model.rounds + round) * this.model.n + from;
    const cached = this.#entries.get(key);
    if (cached) return cached;
    if (this.#entries.size === MAX_ENTRIES) this.#entries.clear();
    const entry = this.#newEntry(message, from);
    this.#entries.set(key, entry);
    return entry;
  }

  #newEntry(message: number, from: number): Received<unknown> {
    return Object.freeze({ from, message: this.#messages.copyOf(message) });
  }
}
