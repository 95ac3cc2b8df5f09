import type { Value } from '../../../../../kernel/model/execution.js';
import type { Model } from '../../../../../kernel/model/model.js';
import { IntList } from '../../../../../support/collections/int-list.js';
import type { Algorithm, Received } from '../../../algorithm/algorithm.js';
import { isSameList } from '../../../algorithm/message.js';
import type { MessageTerm } from '../../../algorithm/messages/term.js';
import { InboxChanged } from '../../../algorithm/misbehaviour.js';
import { termOf } from '../../runtime/message-text.js';
import type { Recorder } from '../../runtime/recorder.js';
import type { WorkMeter } from '../../runtime/work-meter.js';
import type { Values } from '../values/values.js';
import { type PackedDecision, packDecision } from './packed-decision.js';

/**
 * A process's local state, as a number that identifies the algorithm's state together with the
 * process's decision. Once the process takes no more steps, it identifies only the decision.
 */
export type LocalState = number;

/** Identifies the set of messages that a process sends in a round. */
export type Outbox = number;

export interface Sender {
  readonly local: LocalState;
  readonly process: number;
}

/** What all tables for one algorithm and model share. */
export interface TableContext {
  readonly algorithm: Algorithm;
  readonly model: Model;
  /** Records which call is running, so that another thread can tell where the code is stuck. */
  readonly recorder: Recorder;
  /** Numbers states and messages, and makes copies of them. */
  readonly values: Values;
  /** Counts the search's work, and enforces its limit. */
  readonly meter: WorkMeter;
  /** Whether calls are known to be repeatable, so that a second call need not check that. */
  readonly isDeterministic: boolean;
}

/**
 * An algorithm as lazily filled tables of its steps, so that a search handles only numbers.
 * Messages are numbers too, and 0 means no message. A step throws `Misbehaviour` if the algorithm
 * breaks a rule, `Opaque` if its result cannot be compared, and `LimitReached` from the meter. The
 * tables stay usable after any of these.
 */
export abstract class StepTables implements TableContext {
  readonly algorithm: Algorithm;
  readonly model: Model;
  readonly recorder: Recorder;
  readonly values: Values;
  readonly meter: WorkMeter;
  readonly isDeterministic: boolean;
  /** For each outbox, the sender's next local state and the message to each process. */
  readonly #outboxes = new IntList();
  readonly #terms = new Map<number, MessageTerm>();

  /** @param isAnonymous whether steps depend on neither process numbers nor message order */
  constructor(
    context: TableContext,
    readonly isAnonymous: boolean,
  ) {
    this.algorithm = context.algorithm;
    this.model = context.model;
    this.recorder = context.recorder;
    this.values = context.values;
    this.meter = context.meter;
    this.isDeterministic = context.isDeterministic;
  }

  abstract begin(process: number, input: Value): LocalState;

  abstract send(local: LocalState, sender: number, round: number): Outbox;

  /**
   * @param local the local state after sending
   * @param inbox the message from each process. For an anonymous algorithm the numbers are sorted
   * in decreasing order, unless the tables preserve the order
   * @param process a process that receives this inbox, used to report the current call
   */
  abstract receive(
    local: LocalState,
    round: number,
    inbox: Int32Array,
    process: number,
  ): LocalState;

  /** Whether it pays to announce steps, because the algorithm runs in another process. */
  get isBatched(): boolean {
    return false;
  }

  /** Announces later calls of `send`, so that they can be made together. */
  announceSends(_senders: readonly Sender[], _round: number): void {}

  /** Likewise, announces one later call of `receive`. */
  announce(_local: LocalState, _round: number, _inbox: Int32Array, _process: number): void {}

  /** The local state of a process that takes no more steps, and has made this decision. */
  abstract stopped(decision: PackedDecision): LocalState;

  /** The decision of a process in this local state, or 0 if it has not decided. */
  abstract decisionOf(local: LocalState): PackedDecision;

  /** The algorithm's state, as a copy that the caller may modify. */
  abstract stateOf(local: LocalState, process: number): unknown;

  /** The number of a message that is plain data. */
  numberOfMessage(message: unknown): number {
    return this.values.numberOf(message);
  }

  copyOfMessage(number: number): unknown {
    return this.values.copyOf(number);
  }

  /**
   * A numbered message as a term: a tree of containers and leaves, from whose parts a Byzantine
   * process can forge other messages.
   */
  termOf(message: number): MessageTerm {
    if (!this.#terms.has(message)) {
      this.recorder.noteStep();
      this.#terms.set(message, termOf(this.algorithm, this.copyOfMessage(message)));
    }
    return this.#terms.get(message)!;
  }

  /** The sender's local state afterwards, since `send` may change the state. */
  afterSending(outbox: Outbox): LocalState {
    return this.#outboxes.at(outbox);
  }

  messageIn(outbox: Outbox, to: number): number {
    return this.#outboxes.at(outbox + 1 + to);
  }

  protected addOutbox(after: LocalState, messages: Int32Array): Outbox {
    const outbox = this.#outboxes.size;
    this.#outboxes.push(after);
    for (let to = 0; to < messages.length; to++) this.#outboxes.push(messages[to]!);
    return outbox;
  }

  /** Whether `decide` is called after this round. */
  protected callsDecide(round: number, decided: PackedDecision): boolean {
    return decided === 0 && (round === this.model.rounds || this.algorithm.early === true);
  }

  protected decide(state: unknown, round: number, decided: PackedDecision): PackedDecision {
    if (!this.callsDecide(round, decided)) return decided;
    this.recorder.enter('decide', this.recorder.process, round);
    return packDecision(this.algorithm.decide(state), round, this.model);
  }

  /** Passes the algorithm a copy of the inbox, and checks afterwards that it is unchanged. */
  protected deliver(
    state: unknown,
    round: number,
    inbox: readonly Received<unknown>[],
    process: number,
  ): unknown {
    this.recorder.enter('receive', process, round);
    const own = inbox.slice();
    const after = this.algorithm.receive(state, round, own);
    if (!isSameList(own, inbox)) throw new InboxChanged();
    return after;
  }
}

/** A call of `receive` that tables have made. */
export interface RecordedStep {
  /** The local state after sending, and the one after receiving. */
  readonly source: LocalState;
  readonly result: LocalState;
  readonly round: number;
}

/** Tables that can list the steps that they have computed, without computing any more. */
export interface RecordingTables extends StepTables {
  /**
   * The number of rows in the table of `receive` calls. `stepIn` and `messageInRow` take a row's
   * index.
   */
  readonly rows: number;
  /** Undefined if the row is not a step, or if the step failed. */
  stepIn(row: number): RecordedStep | undefined;
  /** One message of a step's inbox, as `receive` was given it. */
  messageInRow(row: number, from: number): number;
  knownOutbox(local: LocalState, sender: number, round: number): Outbox | undefined;
}
