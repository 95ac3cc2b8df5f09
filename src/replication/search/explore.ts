import type { Work } from '../../work.js';
import type { Instance } from '../protocol/instance.js';
import type { Action } from '../protocol/step.js';
import type { SafetyViolation } from '../protocol/violation.js';
import { StateGraph } from './state-graph.js';

/**
 * What was found among the states that an instance can reach. Depth is in actions, a crash with
 * recovery counting as one.
 */
export interface Exploration {
  readonly instance: Instance;
  readonly outcome:
    | { readonly kind: 'holds' }
    /** The limit of states was reached, and there may be more. */
    | { readonly kind: 'limit' }
    /** `actions` is a shortest run to a violation, which the last of them brings about. */
    | {
        readonly kind: 'violated';
        readonly violation: SafetyViolation;
        readonly actions: readonly Action[];
      };
  readonly states: number;
  readonly transitions: number;
  readonly depth: number;
  /** How many servers with their messages the states are made of. */
  readonly localStates: number;
}

/** How far to go. */
export interface ExploreOptions {
  /** Beyond this many states the search ends without an answer. */
  readonly limit: number;
  /** Whether states count as one if they differ only in the names of servers that never lead. */
  readonly symmetry: boolean;
}

/** How many states one step of work expands, and for how many new ones it reserves space. */
const [STRETCH, ROOM] = [1 << 8, 1 << 12];

/**
 * Visits all states that can be reached, nearest first, and checks safety in each.
 * Yields how many states were met.
 */
export function* explore(instance: Instance, options: ExploreOptions): Work<Exploration> {
  return (yield* visit(instance, options)).exploration;
}

/** The same, with the states themselves. */
export function* visit(
  instance: Instance,
  { limit, symmetry }: ExploreOptions,
): Work<{ readonly exploration: Exploration; readonly graph: StateGraph }> {
  const graph = new StateGraph(instance, symmetry);
  let [depth, levelEnd] = [0, 1];
  let outcome: Exploration['outcome'] = { kind: 'holds' };
  for (let state = 0; state < graph.size && outcome.kind === 'holds'; state++) {
    if (state === levelEnd) [depth, levelEnd] = [depth + 1, graph.size];
    if (state % STRETCH === 0) for (const _ of graph.reserve(ROOM)) yield graph.size;
    if (state % STRETCH === 0) yield graph.size;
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
