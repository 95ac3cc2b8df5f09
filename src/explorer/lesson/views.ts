import { type Board, lineEnd } from '../../draw/board/board.js';
import type { ComparedExecution, Comparison } from '../../lower-bound/link/comparison.js';

/** What each process knows at the end of two executions. */
export interface ViewsTable {
  /** What a cell shows, as in `view`. */
  readonly subject: string;
  /** The heading of each box in a view. */
  readonly senders: readonly string[];
  readonly rows: readonly ViewsRow[];
  /** How to read the table. */
  readonly key: string;
}

/** A view is a list of boxes, and is undefined if the process crashes. */
export interface ViewsRow {
  readonly before: readonly string[] | undefined;
  readonly after: readonly string[] | undefined;
  readonly sign: '' | '=' | '≠';
}

const MISSING = '–';

const KEYS = [
  `A view is a process’s own input and the inputs it received. ${MISSING} is a missing message.`,
  'Each box lists the inputs that its column’s process knew after round 1. ' +
    `${MISSING} marks a missing input or report.`,
  'Each m is everything a sender knew before the last round, and m′ differs from m. ' +
    `${MISSING} is a missing message.`,
];

/** The views in both executions of a board, with a box for each sender in the last round. */
export function viewsTable(board: Board): ViewsTable {
  const { model, processes, first, second } = board.comparison;
  return {
    subject: 'view',
    senders: processes.map((q) => `p${q}`),
    rows: processes.map((p) => ({
      before: boxes(board.comparison, first, p),
      after: boxes(board.comparison, second, p),
      sign: lineEnd(board, p).sign,
    })),
    key: KEYS[Math.min(model.rounds, KEYS.length) - 1]!,
  };
}

/** FloodSet remembers only the values that it has seen, and decides the smallest. */
export function knownValues(before: Board, after: Board): ViewsTable {
  const known = ({ comparison, decisions }: Board, p: number) =>
    comparison.second.crashOf(p) ? undefined : [decisions[p] === '0' ? '{0, 1}' : '{1}'];
  return {
    subject: 'knows',
    senders: [],
    rows: after.comparison.processes.map((p) => ({
      before: known(before, p),
      after: known(after, p),
      sign: '',
    })),
    key: 'The table shows the values that each process knows after the last round.',
  };
}

/** Views grow exponentially, so beyond two rounds a box only names its content. */
function boxes(comparison: Comparison, side: ComparedExecution, p: number): string[] | undefined {
  const { model, processes, second, hasParted } = comparison;
  const received = (to: number, round: number): string[] =>
    processes.map((q) =>
      q === to || side.pattern.hears(to, q, round) ? state(q, round - 1) : MISSING,
    );
  const state = (q: number, round: number): string => {
    if (round === 0) return String(side.execution.inputs[q]);
    if (round === 1) return received(q, 1).join('');
    return side === second && hasParted(q, round) ? 'm′' : 'm';
  };
  return side.crashOf(p) ? undefined : received(p, model.rounds);
}
