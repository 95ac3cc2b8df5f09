import { sparseRows } from '../../support/collections/sparse-rows.js';
import { components } from './graph.js';
import {
  type Checkpoint,
  type CheckpointPattern,
  intervals,
  type RestorableState,
} from './pattern.js';
import { lastInterval, type RollbackGraph, rollbackGraph } from './rollback-graph.js';

/** Checkpoints and logged messages that no future recovery can need. */
export interface Garbage {
  readonly checkpoints: readonly Checkpoint[];
  readonly messages: readonly number[];
}

/**
 * Finds what can be garbage-collected. A stored state is needed only if a single process crashing
 * now would roll back to it, because multiple or later crashes undo a union of what single crashes
 * undo (Wang, Chung, Lin and Fuchs 1995). A logged message is needed if such a crash replays it.
 * The initial state counts as a checkpoint.
 */
export function garbage(
  pattern: CheckpointPattern,
  logged: ReadonlySet<number> = new Set(),
): Garbage {
  const graph = rollbackGraph(pattern);
  const messageIntervals = intervals(pattern);
  const received = [...logged]
    .filter((m) => pattern.receivedAt[m]! >= 0)
    .map((m) => receipt(pattern, graph, messageIntervals, m));
  const states = new Uint8Array(graph.nodes);
  const messages = new Set<number>();
  forEachUndoMask(graph, (undoing) => {
    markRestored(graph, undoing, states);
    for (const { message, send, stretch } of received)
      if ((undoing(stretch) & ~undoing(send)) !== 0) messages.add(message);
  });
  return {
    checkpoints: pattern.states.flatMap((list, process) =>
      unneeded(list, process, (state) => states[graph.first[process]! + state] === 1),
    ),
    messages: received.map(({ message }) => message).filter((message) => !messages.has(message)),
  };
}

/** A crash restores a state if it undoes the interval after it, but not the one before it. */
function markRestored({ first }: RollbackGraph, undoing: UndoMask, restored: Uint8Array): void {
  for (let p = 0; p + 1 < first.length; p++) {
    let before = 0;
    for (let node = first[p]!; node < first[p + 1]!; node++) {
      const now = undoing(node);
      if ((now & ~before) !== 0) restored[node] = 1;
      before = now;
    }
  }
}

/** A process's checkpoints that no crash restores, either directly or as the start of a replay. */
function unneeded(
  states: readonly RestorableState[],
  process: number,
  isRestored: (state: number) => boolean,
): readonly Checkpoint[] {
  const needed = new Set(
    states
      .filter(({ kind }, i) => kind !== 'present' && isRestored(i))
      .map(({ checkpoint }) => checkpoint),
  );
  return states.flatMap(({ kind, checkpoint }) =>
    (kind === 'checkpoint' || kind === 'initial') && !needed.has(checkpoint)
      ? [{ process, checkpoint }]
      : [],
  );
}

/**
 * Returns two nodes of the rollback-dependency graph. `send` is the interval in which a message is
 * sent, and `stretch` is the last interval before the first checkpoint after its receipt. If the
 * latter is undone, the message is received again.
 */
function receipt(
  pattern: CheckpointPattern,
  { first }: RollbackGraph,
  [sent, received]: ReturnType<typeof intervals>,
  message: number,
) {
  const { from, to } = pattern.run.messages[message]!;
  const states = pattern.states[to]!;
  const checkpoint = states[received[message]!]!.checkpoint;
  const last = states.findLastIndex(
    (state) => state.kind !== 'present' && state.checkpoint === checkpoint,
  );
  return { message, send: first[from]! + sent[message]!, stretch: first[to]! + last };
}

/** A bitmask of the processes, in a batch of 32, whose crash now would undo an interval. */
export type UndoMask = (node: number) => number;

/**
 * Finds what the crash of each single process undoes, 32 processes at a time. Sets of processes are
 * passed along the edges, component by component, so a batch takes time linear in the graph.
 */
export function forEachUndoMask(graph: RollbackGraph, visit: (undoing: UndoMask) => void): void {
  const component = components(graph);
  const order = topologicalOrder(component);
  const processes = graph.first.length - 1;
  for (let batch = 0; batch < processes; batch += 32) {
    const sets = new Int32Array(graph.nodes);
    for (let p = batch; p < Math.min(batch + 32, processes); p++)
      sets[component[lastInterval(graph, p)]!]! |= 1 << (p - batch);
    propagateSets(graph, order, component, sets);
    visit((node) => sets[component[node]!]!);
  }
}

function propagateSets(
  { starts, items }: RollbackGraph,
  order: Int32Array,
  component: Int32Array,
  sets: Int32Array,
): void {
  for (const node of order) {
    const set = sets[component[node]!]!;
    if (set === 0) continue;
    for (let i = starts[node]!; i < starts[node + 1]!; i++) sets[component[items[i]!]!]! |= set;
  }
}

/** Sorts the nodes by descending component number, so that edges lead forward. */
function topologicalOrder(component: Int32Array): Int32Array {
  const { items } = sparseRows(component.length, (put) => {
    for (const [node, c] of component.entries()) put(c, node);
  });
  return items.reverse();
}

/**
 * Finds the useless checkpoints: those in no consistent cut, even one that includes current states.
 * They are exactly the checkpoints on a zigzag cycle (Netzer and Xu 1995). In the
 * rollback-dependency graph, the intervals before and after such a checkpoint are in the same
 * strongly connected component.
 */
export function uselessCheckpoints(pattern: CheckpointPattern): readonly Checkpoint[] {
  const graph = rollbackGraph(pattern);
  const component = components(graph);
  return pattern.states.flatMap((states, process) =>
    states.flatMap(({ kind, checkpoint }, state) => {
      const node = graph.first[process]! + state;
      return kind === 'checkpoint' && component[node - 1] === component[node]
        ? [{ process, checkpoint }]
        : [];
    }),
  );
}
