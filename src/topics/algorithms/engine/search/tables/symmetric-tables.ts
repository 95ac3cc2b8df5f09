import type { Value } from '../../../../../kernel/model/execution.js';
import { Rows } from '../../../../../support/collections/rows.js';
import { COST } from '../../runtime/work-meter.js';
import { NotAnonymous } from './inbox-entries.js';
import type { PackedDecision } from './packed-decision.js';
import { StateTables } from './state-tables.js';
import {
  type LocalState,
  type Outbox,
  type Sender,
  StepTables,
  type TableContext,
} from './step-tables.js';

/**
 * Step tables (`step-tables.ts`) for symmetry reduction, which let a search ignore which process is
 * in which state. Processes may store their own numbers, but must behave identically. A local state
 * here lists the local states that p0, p1, … would have after the same input and messages. Every
 * step is run for every process, and all must send the same messages and decide the same value, so
 * it does not matter which process takes the step in an execution. A step throws `NotAnonymous`
 * otherwise.
 */
export class SymmetricTables extends StepTables {
  /** The steps of the single processes. */
  readonly each: StateTables;
  readonly #locals = new Rows(this.model.n);
  readonly #outboxes = new Map<number, Outbox>();

  constructor(context: TableContext) {
    super(context, true);
    this.each = new StateTables(context, { anonymous: 'any-order' });
  }

  override get isBatched(): boolean {
    return this.each.isBatched;
  }

  begin(_process: number, input: Value): LocalState {
    return this.#localOf((p) => this.each.begin(p, input));
  }

  send(local: LocalState, _sender: number, round: number): Outbox {
    const key = local * this.model.rounds + round;
    const outbox = this.#outboxes.get(key) ?? this.#send(local, round);
    this.#outboxes.set(key, outbox);
    return outbox;
  }

  override announceSends(senders: readonly Sender[], round: number): void {
    const perProcess = ({ local }: Sender) =>
      Array.from({ length: this.model.n }, (_, process) => ({
        local: this.#entryFor(process, local),
        process,
      }));
    this.each.announceSends(senders.flatMap(perProcess), round);
  }

  override announce(local: LocalState, round: number, inbox: Int32Array): void {
    for (let p = 0; p < this.model.n; p++)
      this.each.announce(this.#entryFor(p, local), round, inbox, p);
  }

  receive(local: LocalState, round: number, inbox: Int32Array): LocalState {
    return this.#localOf(
      (p) => this.each.receive(this.#entryFor(p, local), round, inbox, p),
      local,
    );
  }

  stopped(decision: PackedDecision): LocalState {
    return this.#localOf(() => this.each.stopped(decision));
  }

  decisionOf(local: LocalState): PackedDecision {
    return this.each.decisionOf(this.#entryFor(0, local));
  }

  stateOf(local: LocalState, process: number): unknown {
    return this.each.stateOf(this.#entryFor(process, local));
  }

  #entryFor(process: number, local: LocalState): LocalState {
    return this.#locals.cell(local, process);
  }

  /** @param from a local state whose equal neighbouring entries take the same step */
  #localOf(step: (process: number) => LocalState, from?: LocalState): LocalState {
    const all = new Int32Array(this.model.n);
    for (let p = 0; p < all.length; p++) {
      const isTwin =
        from !== undefined && p > 0 && this.#entryFor(p, from) === this.#entryFor(p - 1, from);
      all[p] = isTwin ? all[p - 1]! : step(p);
      if (isTwin) continue;
      this.meter.spend(COST.lookup + COST.cell * all.length);
      if (this.each.decisionOf(all[p]!) !== this.each.decisionOf(all[0]!))
        throw new NotAnonymous('its decisions depend on process numbers');
    }
    return this.#locals.intern(all);
  }

  #send(local: LocalState, round: number): Outbox {
    const [each, { n }] = [this.each, this.model];
    const messages = new Set<number>();
    const after = this.#localOf((p) => {
      const outbox = each.send(this.#entryFor(p, local), p, round);
      for (let to = 0; to < n; to++) if (to !== p) messages.add(each.messageIn(outbox, to));
      return each.afterSending(outbox);
    });
    const [message = 0] = messages;
    if (messages.size > 1) throw new NotAnonymous('its messages depend on process numbers');
    return this.addOutbox(after, new Int32Array(n).fill(message));
  }
}
