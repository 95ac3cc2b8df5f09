import type { Work } from '../../../support/work.js';
import type { Instance } from '../protocol/instance.js';
import { lastSlot, type Server } from '../protocol/server.js';
import type { Action } from '../protocol/step.js';
import { type ExploreOptions, visit } from './explore.js';
import type { StateGraph } from './state-graph.js';

/**
 * Whether every fair schedule decides once a leader is stable. A leader is stable after it
 * campaigns with the instance's last ballot: no server can pre-empt it, and no more servers crash.
 * A schedule is fair if it eventually delivers every message.
 */
export interface Liveness {
  readonly instance: Instance;
  readonly outcome:
    | { readonly kind: 'decides' }
    /** No delivery has any effect, but some slots are not executed. */
    | { readonly kind: 'stuck'; readonly actions: readonly Action[] }
    /** Deliveries form a cycle. */
    | { readonly kind: 'cycle'; readonly actions: readonly Action[] }
    | { readonly kind: 'violated' }
    | { readonly kind: 'limit' };
  readonly states: number;
  /** The number of states with a stable leader. */
  readonly stable: number;
  /** How many of those states have nothing left to deliver. */
  readonly ends: number;
}

/** The number of states to examine between yields. */
const PROGRESS_INTERVAL = 1 << 12;

/**
 * Checks every state with a stable leader. If deliveries form no cycle, every fair schedule reaches
 * a state where they have no effect. In each such state, all servers must have executed every value
 * the leader knows to be chosen, and the leader must have nothing left to propose. Yields the
 * number of states found.
 */
export function* stableLeader(instance: Instance, options: ExploreOptions): Work<Liveness> {
  const { exploration, graph } = yield* visit(instance, options);
  const { states, outcome } = exploration;
  if (outcome.kind !== 'holds')
    return { instance, outcome: { kind: outcome.kind }, states, stable: 0, ends: 0 };
  const isStable = new Uint8Array(states);
  let [stable, ends] = [0, 0];
  let stuck: number | undefined;
  for (let state = 0; state < states; state++) {
    if (state % PROGRESS_INTERVAL === 0) yield states;
    const servers = graph.servers(state);
    const leader = servers.find(({ leading }) => leading?.ballot === instance.ballots);
    if (leader === undefined) continue;
    isStable[state] = 1;
    stable++;
    if (stuck !== undefined || graph.deliveries(state).length > 0) continue;
    ends++;
    if (!isDone(servers, leader)) stuck = state;
  }
  return { instance, states, stable, outcome: yield* outcomeOf(graph, isStable, stuck), ends };
}

function* outcomeOf(
  graph: StateGraph,
  isStable: Uint8Array,
  stuck: number | undefined,
): Work<Liveness['outcome']> {
  if (stuck !== undefined) return { kind: 'stuck', actions: graph.runTo(stuck).actions };
  const inside = (state: number) => isStable[state] === 1;
  const after = (state: number) => (inside(state) ? graph.deliveries(state).filter(inside) : []);
  const cyclic = yield* onCycle({ size: graph.size, after });
  if (cyclic === undefined) return { kind: 'decides' };
  return { kind: 'cycle', actions: graph.runTo(cyclic).actions };
}

function isDone(servers: readonly Server[], { chosen, leading }: Server): boolean {
  const last = lastSlot(chosen);
  const isIdle = leading?.phase === 2 && leading.proposals.length === 0;
  return isIdle && last > 0 && servers.every(({ machine }) => machine.executed === last);
}

/** A directed graph on the nodes 0 to `size - 1`. */
interface Digraph {
  readonly size: number;
  readonly after: (node: number) => readonly number[];
}

/**
 * Returns a node that is on a cycle or reachable from one, or undefined if the graph is acyclic.
 * These are the nodes left after repeatedly removing nodes with no incoming edges. Yields the
 * graph's size.
 */
export function* onCycle(graph: Digraph): Work<number | undefined> {
  const arriving = yield* inDegrees(graph);
  const free = [...arriving.keys()].filter((node) => arriving[node] === 0);
  for (let taken = 1; free.length > 0; taken++) {
    if (taken % PROGRESS_INTERVAL === 0) yield graph.size;
    for (const next of graph.after(free.pop()!)) {
      arriving[next]!--;
      if (arriving[next] === 0) free.push(next);
    }
  }
  const left = arriving.findIndex((count) => count > 0);
  return left < 0 ? undefined : left;
}

/** The in-degree of each node. */
function* inDegrees(graph: Digraph): Work<Int32Array> {
  const arriving = new Int32Array(graph.size);
  for (let node = 0; node < graph.size; node++) {
    if (node % PROGRESS_INTERVAL === 0) yield graph.size;
    for (const next of graph.after(node)) arriving[next]!++;
  }
  return arriving;
}
