import type { Work } from '../../../support/work.js';
import type { Instance } from '../protocol/instance.js';
import type { Action } from '../protocol/step.js';
import type { SafetyViolation } from '../protocol/violation.js';
import { StateGraph } from './state-graph.js';

/**
 * The result of exploring an instance's reachable states. Depth is measured in actions, and a crash
 * with its recovery counts as one.
 */
export interface Exploration {
  readonly instance: Instance;
  readonly outcome:
    | { readonly kind: 'holds' }
    /** The state limit was reached before the search finished. */
    | { readonly kind: 'limit' }
    /** `actions` is a shortest counterexample. Its last action causes the violation. */
    | {
        readonly kind: 'violated';
        readonly violation: SafetyViolation;
        readonly actions: readonly Action[];
      };
  readonly states: number;
  readonly transitions: number;
  readonly depth: number;
  /** The number of distinct local states (a server and the messages sent to it). */
  readonly localStates: number;
}

/** Options for the search. */
export interface ExploreOptions {
  /** Maximum number of states. Beyond it, the search stops without a verdict. */
  readonly limit: number;
  /** Whether to merge states that differ only by a permutation of servers that never lead. */
  readonly symmetry: boolean;
}

/**
 * The number of states to expand between yields, and the number of new states to reserve room for.
 */
const [PROGRESS_INTERVAL, ROOM] = [1 << 8, 1 << 12];

/** Checks safety in every reachable state, breadth-first. Yields the number of states found. */
export function* explore(instance: Instance, options: ExploreOptions): Work<Exploration> {
  return (yield* visit(instance, options)).exploration;
}

/** Like `explore`, but also returns the state graph. */
export function* visit(
  instance: Instance,
  { limit, symmetry }: ExploreOptions,
): Work<{ readonly exploration: Exploration; readonly graph: StateGraph }> {
  const graph = new StateGraph(instance, symmetry);
  let [depth, levelEnd] = [0, 1];
  let outcome: Exploration['outcome'] = { kind: 'holds' };
  for (let state = 0; state < graph.size && outcome.kind === 'holds'; state++) {
    if (state === levelEnd) [depth, levelEnd] = [depth + 1, graph.size];
    if (state % PROGRESS_INTERVAL === 0) for (const _ of graph.reserve(ROOM)) yield graph.size;
    if (state % PROGRESS_INTERVAL === 0) yield graph.size;
    const violated = graph.expand(state);
    if (violated !== undefined) [depth, outcome] = [depth + 1, violation(graph, violated)];
    else if (graph.size > limit) outcome = { kind: 'limit' };
  }
  const { size: states, transitions } = graph;
  const localStates = graph.locals.size;
  return { exploration: { instance, outcome, states, transitions, depth, localStates }, graph };
}

function violation(graph: StateGraph, state: number): Exploration['outcome'] {
  const { actions, violation } = graph.runTo(state);
  if (violation === undefined) throw new Error(`state ${state} violates nothing`);
  return { kind: 'violated', violation, actions };
}
