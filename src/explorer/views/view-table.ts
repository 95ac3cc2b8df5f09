import { heard } from '../../kernel/model/view.js';
import type { Comparison } from '../../lower-bound/link/comparison.js';

/**
 * A process whose message is received in a round, in both executions or in one of them. `differs`:
 * its message does not say the same in both.
 */
export interface HeardProcess {
  readonly process: number;
  readonly side: 'both' | 'first' | 'second';
  readonly differs: boolean;
}

/**
 * What a process sees in the rounds `from` to `to`, in which it hears the same processes.
 */
export interface ViewRow {
  readonly from: number;
  readonly to: number;
  /** The processes that it hears in at least one of the executions. */
  readonly heard: readonly HeardProcess[];
  /** The processes that it hears in neither. */
  readonly missed: readonly number[];
  /**
   * Whether its two views are still equal, differ here for the first time, or have differed before.
   */
  readonly status: 'same' | 'parts' | 'after';
  /** The executions in which it has crashed. */
  readonly dead: 'first' | 'second' | 'both' | undefined;
}

/**
 * The views of a process in two executions beside each other, up to the end of round `until`.
 * Rounds in a row with the same content are one row.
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
    if (before !== undefined && isAlike(before, row)) rows.splice(-1, 1, { ...before, to: round });
    else rows.push(row);
  }
  return rows;
}

/** Whether the initial states of a process differ. */
export function proposesDifferently({ first, second }: Comparison, process: number): boolean {
  return first.execution.inputs[process] !== second.execution.inputs[process];
}

/** One round; the senders are undefined in an execution in which the process has crashed. */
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
    const differs = side === 'both' && comparison.hasParted(q, round - 1);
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

/** The executions for which something is true. */
function sidesWith(first = false, second = false): 'first' | 'second' | 'both' | undefined {
  if (first && second) return 'both';
  if (first) return 'first';
  return second ? 'second' : undefined;
}

function statusOf({ hasParted }: Comparison, process: number, round: number): ViewRow['status'] {
  if (hasParted(process, round - 1)) return 'after';
  return hasParted(process, round) ? 'parts' : 'same';
}

function isAlike(a: ViewRow, b: ViewRow): boolean {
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
