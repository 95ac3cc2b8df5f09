import type { Board } from '../../draw/board/board.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { compare } from '../../similarity/link/comparison.js';
import { knownValues, type ViewsTable, viewsTable } from './views.js';

/** What an execution means for the reader, if anything. Its caption gives the reason. */
type BoardOutcome = 'mistake' | 'win' | 'contradiction' | undefined;

/** The two executions that a lesson scene compares, each as a board (an interactive diagram). */
export interface BoardPair {
  readonly before: Board;
  readonly after: Board;
  readonly captions: readonly [before: string, after: string];
  readonly outcome: BoardOutcome;
  /** Their views, or the length of the chain between them if they are its two ends. */
  readonly between: ViewsTable | { readonly links: number };
}

/** A board next to the execution that it is compared with. */
export function pairOf(before: Board, after: Board): BoardPair {
  return {
    before,
    after,
    captions: ['Previous execution', 'Current execution'],
    outcome: undefined,
    between: after.marks === 'zero' ? knownValues(before, after) : viewsTable(after),
  };
}

/** The board of `run` as part of a chain, marked where it differs from `other`. */
export function chainBoard(model: Model, run: Execution, other = run): Board {
  return {
    comparison: compare(model, other, run),
    marks: other === run ? 'none' : 'step',
    decisions: run.inputs.map(() => '0'),
  };
}

/** The two ends of a chain, each with the decision that validity requires. */
export function endsPair(
  model: Model,
  first: Execution,
  last: Execution,
  links: number,
): BoardPair {
  return {
    before: chainBoard(model, first),
    after: { ...chainBoard(model, last), decisions: last.inputs.map(() => '1') },
    captions: [
      'First execution, α^0: must decide 0',
      `Last execution, α^${model.n}: must decide 1`,
    ],
    outcome: undefined,
    between: { links },
  };
}

/** The same two ends once the decision 0 has been carried to the inputs 1. */
export function withContradiction(ends: BoardPair): BoardPair {
  const { before, after, captions } = ends;
  const wrong = { processes: after.comparison.processes, demanded: '1' };
  return {
    ...ends,
    after: { ...after, decisions: before.decisions, wrong },
    captions: [captions[0], `${captions[1]}, but decides 0`],
    outcome: 'contradiction',
  };
}
