import { type Board, lineEnd } from '../../draw/board/board.js';
import type { ComparedExecution, Comparison } from '../../similarity/link/comparison.js';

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

/** Among digits, a dash would read as a minus sign. */
const UNHEARD = '?';

const KEYS = [
  `A view is a process’s own input and the inputs it received. ${MISSING} is a missing message.`,
  'Each box is a round-2 message from its column’s process. It lists the inputs that this sender ' +
    `heard in round 1, p0’s first. ${UNHEARD} is a missing input, ` +
    `and ${MISSING} a missing message.`,
];

const NAMED_KEY =
  'Each m is everything a sender knew before the last round, and m′ differs from m. ' +
  `${MISSING} is a missing message.`;

/**
 * The views in both executions of a board, with a box for each sender in the last round. Views grow
 * exponentially, so with more than `detailedRounds` rounds a box only names its content.
 */
export function viewsTable(board: Board, detailedRounds: 1 | 2 = 2): ViewsTable {
  const { model, processes, first, second } = board.comparison;
  const isNamed = model.rounds > detailedRounds;
  const boxes = isNamed ? namedBoxes : detailedBoxes;
  return {
    subject: 'view',
    senders: processes.map((q) => `p${q}`),
    rows: processes.map((p) => ({
      before: first.crashOf(p) ? undefined : boxes(board.comparison, first, p),
      after: second.crashOf(p) ? undefined : boxes(board.comparison, second, p),
      sign: lineEnd(board, p).sign,
    })),
    key: isNamed ? NAMED_KEY : KEYS[model.rounds - 1]!,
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

function detailedBoxes({ model }: Comparison, side: ComparedExecution, p: number): string[] {
  const state = (q: number, round: number): string =>
    round === 0
      ? String(side.execution.inputs[q])
      : view(q, round).join('').replaceAll(MISSING, UNHEARD);
  const view = (to: number, round: number): string[] =>
    received(side, to, round, (q) => state(q, round - 1));
  return view(p, model.rounds);
}

function namedBoxes(comparison: Comparison, side: ComparedExecution, p: number): string[] {
  const { model, second, viewsDiffer } = comparison;
  const name = (q: number) => (side === second && viewsDiffer(q, model.rounds - 1) ? 'm′' : 'm');
  return received(side, p, model.rounds, name);
}

/** A box for each sender in a round. A process's own box holds what it knew already. */
function received(
  { execution, pattern }: ComparedExecution,
  to: number,
  round: number,
  content: (sender: number) => string,
): string[] {
  return execution.inputs.map((_, q) =>
    q === to || pattern.hears(to, q, round) ? content(q) : MISSING,
  );
}
