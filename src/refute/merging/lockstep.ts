import { Rows } from '../../collections/rows.js';
import type { Value } from '../../kernel/model/execution.js';
import { type Behaviour, NotAnonymous } from './behaviour.js';
import { type Outbox, StepTables } from './step-tables.js';
import type { PackedDecision } from './tally.js';

/**
 * Anonymous tables for an algorithm whose processes store their numbers but behave identically. A
 * standing here lists the standings that p0, p1, … would have after the same input and messages.
 * Every step is run for every process, and all must send the same messages and decide the same
 * value, so it does not matter which process takes the step in an execution.
 */
export class Lockstep extends StepTables {
  readonly #standings = new Rows(this.model.n);
  readonly #outboxes = new Map<number, Outbox>();

  /** @param each anonymous tables with `keepsNumbers` */
  constructor(readonly each: Behaviour) {
    super(each.algorithm, each.model, true, each.recorder, each.values);
  }

  begin(_process: number, input: Value): number {
    return this.#standingOf((p) => this.each.begin(p, input));
  }

  send(standing: number, _sender: number, round: number): Outbox {
    const key = standing * this.model.rounds + round;
    const outbox = this.#outboxes.get(key) ?? this.#send(standing, round);
    this.#outboxes.set(key, outbox);
    return outbox;
  }

  receive(standing: number, round: number, inbox: Int32Array): number {
    return this.#standingOf((p) => this.each.receive(this.#as(p, standing), round, inbox, p));
  }

  decisionOf(standing: number): PackedDecision {
    return this.each.decisionOf(this.#as(0, standing));
  }

  stateOf(standing: number, process: number): unknown {
    return this.each.stateOf(this.#as(process, standing));
  }

  #as(process: number, standing: number): number {
    return this.#standings.cell(standing, process);
  }

  #standingOf(step: (process: number) => number): number {
    const all = new Int32Array(this.model.n).map((_, p) => step(p));
    const decision = this.each.decisionOf(all[0]!);
    if (all.some((it) => this.each.decisionOf(it) !== decision)) throw new NotAnonymous();
    return this.#standings.intern(all);
  }

  #send(standing: number, round: number): Outbox {
    const { each, model } = this;
    const messages = new Set<number>();
    const after = this.#standingOf((p) => {
      const outbox = each.send(this.#as(p, standing), p, round);
      for (let to = 0; to < model.n; to++) if (to !== p) messages.add(each.messageIn(outbox, to));
      return each.standingAfter(outbox);
    });
    const [message = 0] = messages;
    if (messages.size > 1) throw new NotAnonymous();
    return this.addOutbox(after, new Int32Array(model.n).fill(message));
  }
}
