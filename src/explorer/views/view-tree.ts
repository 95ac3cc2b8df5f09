import type { Comparison } from '../../similarity/link/comparison.js';
import { viewRows } from '../../similarity/link/view-rows.js';

/**
 * A process's view at the end of a round, as a tree: view(p,k) consists of view(p,k−1) and
 * view(q,k−1) for every q that p hears from. Both executions share one tree, and `side` says which
 * of them contains each part.
 */
export interface ViewNode {
  readonly process: number;
  /** The round that has just ended. At round 0, the process knows only its input. */
  readonly round: number;
  readonly side: 'both' | 'first' | 'second';
  /** Whether this view differs between the two executions. */
  readonly differs: boolean;
  /** The process's inputs in the first and second execution. Set only at round 0. */
  readonly inputs: readonly [number, number] | undefined;
  /** The process itself one round earlier, followed by the processes it hears from. */
  readonly parts: readonly ViewNode[];
  /** Whether parts are left out because the tree would be too large. */
  readonly isFolded: boolean;
}

/**
 * A process's views in two executions, as one tree with at most `maxLeaves` leaves. Nodes whose
 * views differ between the executions are expanded first.
 */
export function viewTree(comparison: Comparison, process: number, maxLeaves: number): ViewNode {
  const root = pendingNode(comparison, process, lastRound(comparison, process), 'both');
  const queue = root.round === 0 ? [] : [root];
  let leaves = 1;
  while (queue.length > 0) {
    const next = nextPending(queue);
    const parts = partsOf(comparison, next);
    if (leaves + parts.length - 1 > maxLeaves) continue;
    leaves += parts.length - 1;
    next.parts = parts;
    next.isFolded = false;
    queue.push(...parts.filter(({ round }) => round > 0));
  }
  return root;
}

/** The last round that a process completes in both executions. */
function lastRound({ model, first, second }: Comparison, process: number): number {
  const crashes = [first, second].map((it) => it.crashOf(process)?.round ?? model.rounds + 1);
  return Math.min(...crashes) - 1;
}

/** A node of the tree under construction. It is folded until it gets its `parts`. */
interface PendingNode extends ViewNode {
  parts: readonly PendingNode[];
  isFolded: boolean;
}

function pendingNode(
  { first, second, viewsDiffer }: Comparison,
  process: number,
  round: number,
  side: ViewNode['side'],
): PendingNode {
  const differs = side === 'both' && viewsDiffer(process, round);
  const ownInputs = [first.execution.inputs[process]!, second.execution.inputs[process]!] as const;
  const inputs = round === 0 ? ownInputs : undefined;
  return { process, round, side, differs, inputs, parts: [], isFolded: round > 0 };
}

/** Picks nodes that differ first, then those closest to the root. */
function nextPending(queue: PendingNode[]): PendingNode {
  const found = queue.findIndex(({ differs }) => differs);
  return queue.splice(Math.max(0, found), 1)[0]!;
}

function partsOf(
  comparison: Comparison,
  { process, round, side }: PendingNode,
): readonly PendingNode[] {
  const heard = viewRows(comparison, process, round).at(-1)?.heard ?? [];
  return [
    pendingNode(comparison, process, round - 1, side),
    ...heard
      .filter((it) => side === 'both' || it.side === 'both' || it.side === side)
      .map((it) =>
        pendingNode(comparison, it.process, round - 1, side === 'both' ? it.side : side),
      ),
  ];
}
