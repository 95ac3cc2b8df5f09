import { IntList } from '../../../support/collections/int-list.js';
import { Rows } from '../../../support/collections/rows.js';
import { shortValue } from '../protocol/command.js';
import { type Instance, startOf } from '../protocol/instance.js';
import type { Server } from '../protocol/server.js';
import type { Action } from '../protocol/step.js';
import { type SafetyViolation, violationIn } from '../protocol/violation.js';
import { LocalStates, type LocalTransition } from './local-states.js';
import { Symmetry } from './symmetry.js';

/**
 * The global states discovered so far, and the transitions between them. Each state is stored as a
 * row: the local state of each server, followed by the number of crashes. A local state includes
 * every message ever sent to its server.
 *
 * States are numbered in order of discovery, from the initial state 0. Call `expand` on them in
 * that order, so that the search is breadth-first and `runTo` finds a shortest run.
 */
export class StateGraph {
  readonly locals: LocalStates;
  readonly #symmetry: Symmetry | undefined;
  readonly #states: Rows;
  /** The state from which each state was first reached, or −1 for the initial state. */
  readonly #parents = new IntList();
  readonly #requested: ReadonlySet<string>;
  /** Reusable buffers for the current state and its successor. */
  readonly #row: Int32Array;
  readonly #next: Int32Array;
  /** The number of transitions, counted when their source state is expanded. */
  transitions = 0;

  constructor(
    readonly instance: Instance,
    symmetry: boolean,
  ) {
    const start = startOf(instance);
    this.locals = new LocalStates(instance);
    this.#symmetry = symmetry ? new Symmetry(this.locals) : undefined;
    this.#states = new Rows(start.length + 1);
    this.#row = new Int32Array(start.length + 1);
    this.#next = new Int32Array(start.length + 1);
    this.#requested = new Set(start.flatMap(({ waiting }) => waiting.map(shortValue)));
    this.#next.set(start.map((server) => this.locals.numberOf(server)));
    this.#symmetry?.canonicalize(this.#next);
    this.#add(this.#next, -1);
  }

  get size(): number {
    return this.#states.size;
  }

  /** Adds a state's successors. Returns the first one that violates safety, if any. */
  expand(state: number): number | undefined {
    this.#row.set(this.#states.row(state));
    for (let server = 0; server < this.instance.cluster.servers; server++) {
      for (const transition of this.locals.transitions(this.#row[server]!)) {
        if (!this.#computeNext(this.#row, server, transition)) continue;
        this.transitions++;
        this.#symmetry?.canonicalize(this.#next);
        const isNew = this.#add(this.#next, state);
        if (isNew && transition.learns && this.#violation(this.#next) !== undefined)
          return this.#states.size - 1;
      }
    }
    return undefined;
  }

  /** Adds a state. Returns true if it is new. */
  #add(row: Int32Array, parent: number): boolean {
    const { size } = this.#states;
    if (this.#states.intern(row) < size) return false;
    this.#parents.push(parent);
    return true;
  }

  /** Reserves space for more states, yielding periodically. */
  reserve(more: number): Generator<undefined, void> {
    return this.#states.reserve(more);
  }

  /**
   * Writes the successor state to `#next`. Returns false if it is unchanged or over the crash
   * limit.
   */
  #computeNext(row: Int32Array, server: number, { to, sent, restarts }: LocalTransition): boolean {
    const { servers } = this.instance.cluster;
    const next = this.#next;
    next.set(row);
    next[server] = to;
    for (const { receiver, messages } of sent)
      next[receiver] = this.locals.receiving(next[receiver]!, messages);
    if (restarts) next[servers] = row[servers]! + 1;
    if (next[servers]! > this.instance.crashes) return false;
    for (let i = 0; i <= servers; i++) {
      if (next[i] !== row[i]) return true;
    }
    return false;
  }

  #violation(row: Int32Array): SafetyViolation | undefined {
    return violationIn(this.#serversIn(row), (value) => this.#requested.has(shortValue(value)));
  }

  #serversIn(row: Int32Array): readonly Server[] {
    return Array.from({ length: this.instance.cluster.servers }, (_, i) =>
      this.locals.server(row[i]!),
    );
  }

  /** The servers in a state. */
  servers(state: number): readonly Server[] {
    return this.#serversIn(this.#states.row(state));
  }

  /** The states reached by delivering one message. They must all have been discovered already. */
  deliveries(state: number): readonly number[] {
    const found: number[] = [];
    const row = this.#states.row(state);
    for (let server = 0; server < this.instance.cluster.servers; server++) {
      for (const transition of this.locals.transitions(row[server]!)) {
        if (transition.action.kind !== 'deliver' || !this.#computeNext(row, server, transition))
          continue;
        this.#symmetry?.canonicalize(this.#next);
        found.push(this.#numberOf(this.#next));
      }
    }
    return found;
  }

  /**
   * A shortest run to a state, up to a permutation of servers that never lead, and its violation.
   */
  runTo(state: number): {
    readonly actions: readonly Action[];
    readonly violation: SafetyViolation | undefined;
  } {
    const path: number[] = [];
    for (let at = state; at > 0; at = this.#parents.at(at)) path.unshift(at);
    const row = this.#states.row(0).slice();
    const actions = path.flatMap((target) => withRecovery(this.#actionTo(row, target)));
    return { actions, violation: this.#violation(row) };
  }

  #numberOf(row: Int32Array): number {
    const number = this.#states.find(row);
    if (number === undefined) throw new Error('a state was not met');
    return number;
  }

  /** Advances `row` to the next state on a path, and returns the action taken. */
  #actionTo(row: Int32Array, target: number): Action {
    const canonical = new Int32Array(row.length);
    for (let server = 0; server < this.instance.cluster.servers; server++) {
      for (const transition of this.locals.transitions(row[server]!)) {
        if (!this.#computeNext(row, server, transition)) continue;
        canonical.set(this.#next);
        this.#symmetry?.canonicalize(canonical);
        if (this.#states.find(canonical) !== target) continue;
        row.set(this.#next);
        return transition.action;
      }
    }
    throw new Error(`nothing leads to state ${target}`);
  }
}

/**
 * In the state graph, a crash includes its recovery, because a server that is down for a while is
 * indistinguishable from one whose messages are delayed.
 */
function withRecovery(action: Action): readonly Action[] {
  return action.kind === 'crash' ? [action, { kind: 'recover', server: action.server }] : [action];
}
