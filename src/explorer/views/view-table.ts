import { heard } from '../../kernel/model/view.js';
import type { Comparison } from '../../similarity/link/comparison.js';

/**
 * A process whose message is received in a round, in one or both executions. `differs` is true if
 * the message's content differs between the executions.
 */
export interface HeardProcess {
  readonly process: number;
  readonly side: 'both' | 'first' | 'second';
  readonly differs: boolean;
}

/** A process's view of rounds `from` to `to`, in which it hears from the same processes. */
export interface ViewRow {
  readonly from: number;
  readonly to: number;
  /** The processes that it hears from in at least one execution. */
  readonly heard: readonly HeardProcess[];
  /** The processes that it hears from in neither execution. */
  readonly missed: readonly number[];
  /** Whether the two views are still equal, first differ here, or already differed earlier. */
  readonly status: 'same' | 'parts' | 'after';
  /** The executions in which it has crashed. */
  readonly dead: 'first' | 'second' | 'both' | undefined;
}

/**
 * A process's views in two executions, side by side, up to the end of round `until`. Consecutive
 * rounds with the same content are merged into one row.
 */
export function viewRows(
  comparison: Comparison,
  process: number,
  until: number,
): readonly ViewRow[] {
  const { model, first, second } = comparison;
  const senders = [first, second].map(({ execution }) => heard(model, execution, process));
  const rows: ViewRow[] = [];
  for (let round = 1; round <= until; round++) {
    const [inFirst, inSecond] = senders.map((rounds) => rounds[round - 1]);
    const row = viewRow(comparison, process, round, inFirst, inSecond);
    const before = rows.at(-1);
    if (before !== undefined && isSameRow(before, row))
      rows.splice(-1, 1, { ...before, to: round });
    else rows.push(row);
  }
  return rows;
}

/** Whether a process's input differs between the two executions. */
export function inputDiffers({ first, second }: Comparison, process: number): boolean {
  return first.execution.inputs[process] !== second.execution.inputs[process];
}

/**
 * The row for one round. A sender list is undefined if the process has crashed in that execution.
 */
function viewRow(
  comparison: Comparison,
  process: number,
  round: number,
  inFirst: readonly number[] | undefined,
  inSecond: readonly number[] | undefined,
): ViewRow {
  const others = comparison.processes.filter((q) => q !== process);
  const sideOf = (q: number) => sidesWith(inFirst?.includes(q), inSecond?.includes(q));
  const received = others.flatMap((q): readonly HeardProcess[] => {
    const side = sideOf(q);
    const differs = side === 'both' && comparison.viewsDiffer(q, round - 1);
    return side === undefined ? [] : [{ process: q, side, differs }];
  });
  return {
    from: round,
    to: round,
    heard: received,
    missed: others.filter((q) => sideOf(q) === undefined),
    status: statusOf(comparison, process, round),
    dead: sidesWith(inFirst === undefined, inSecond === undefined),
  };
}

/** Names the executions in which a condition holds. */
function sidesWith(first = false, second = false): 'first' | 'second' | 'both' | undefined {
  if (first && second) return 'both';
  if (first) return 'first';
  return second ? 'second' : undefined;
}

function statusOf({ viewsDiffer }: Comparison, process: number, round: number): ViewRow['status'] {
  if (viewsDiffer(process, round - 1)) return 'after';
  return viewsDiffer(process, round) ? 'parts' : 'same';
}

function isSameRow(a: ViewRow, b: ViewRow): boolean {
  return (
    a.status !== 'parts' &&
    a.status === b.status &&
    a.dead === b.dead &&
    heardKey(a) === heardKey(b)
  );
}

function heardKey(row: ViewRow): string {
  return row.heard.map(({ process, side, differs }) => `${process}${side}${differs}`).join();
}
