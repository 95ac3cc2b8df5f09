import { IntList } from '../../collections/int-list.js';
import type { Value } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import type { Algorithm, Received } from '../algorithm/algorithm.js';
import { isSameList } from '../algorithm/message.js';
import type { Recorder } from '../algorithm/recorder.js';
import { type PackedDecision, packDecision } from './tally.js';
import type { Values } from './values.js';

/** Identifies the set of messages that a process sends in a round. */
export type Outbox = number;

/**
 * An algorithm as lazily filled tables of its steps. A process's standing is a number that
 * identifies its state and decision, or only its decision after the last round. Messages are also
 * numbers, and 0 means no message.
 */
export abstract class StepTables {
  /** For each outbox, the sender's next standing and the message to each process. */
  readonly #outboxes = new IntList();

  constructor(
    readonly algorithm: Algorithm,
    readonly model: Model,
    readonly isAnonymous: boolean,
    readonly recorder: Recorder,
    readonly values: Values,
  ) {}

  /** The initial standing of a process. */
  abstract begin(process: number, input: Value): number;

  abstract send(standing: number, sender: number, round: number): Outbox;

  /**
   * @param standing the standing after sending
   * @param inbox the message from each process. For an anonymous algorithm the numbers are sorted
   * in decreasing order, unless the tables preserve the order
   * @param process a process that receives this inbox, used to report the current call
   */
  abstract receive(standing: number, round: number, inbox: Int32Array, process: number): number;

  /** The decision of a process in this standing, or 0 if it has not decided. */
  abstract decisionOf(standing: number): PackedDecision;

  /** A state with this standing, which the caller may modify. */
  abstract stateOf(standing: number, process: number): unknown;

  /** The sender's standing afterwards, since `send` may change the state. */
  standingAfter(outbox: Outbox): number {
    return this.#outboxes.at(outbox);
  }

  messageIn(outbox: Outbox, to: number): number {
    return this.#outboxes.at(outbox + 1 + to);
  }

  /** The number of messages that `sender` sends to the other processes. */
  sizeOf(outbox: Outbox, sender: number): number {
    let size = 0;
    for (let to = 0; to < this.model.n; to++)
      if (to !== sender && this.messageIn(outbox, to) !== 0) size++;
    return size;
  }

  protected addOutbox(standing: number, messages: Int32Array): Outbox {
    const outbox = this.#outboxes.size;
    this.#outboxes.push(standing);
    for (let to = 0; to < messages.length; to++) this.#outboxes.push(messages[to]!);
    return outbox;
  }

  /** Whether `decide` is called after this round. */
  protected isAsked(round: number, decided: PackedDecision): boolean {
    return decided === 0 && (round === this.model.rounds || this.algorithm.early === true);
  }

  protected decide(state: unknown, round: number, decided: PackedDecision): PackedDecision {
    return this.isAsked(round, decided)
      ? packDecision(this.algorithm.decide(state), round, this.model)
      : decided;
  }

  /** Passes the algorithm a copy of the inbox, and checks afterwards that it is unchanged. */
  protected deliver(state: unknown, round: number, inbox: readonly Received<unknown>[]): unknown {
    const own = inbox.slice();
    const after = this.algorithm.receive(state, round, own);
    if (!isSameList(own, inbox)) throw new Error('it changes its inbox');
    return after;
  }
}
