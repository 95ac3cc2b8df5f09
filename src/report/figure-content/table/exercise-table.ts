import type { ChainTable } from '../../../draw/table/table.js';
import type { Excerpt } from '../../../similarity/chain/excerpt.js';
import type { Work } from '../../../support/work.js';
import { chainDecisions } from '../chain-decisions.js';
import { chainSteps } from './chain-steps.js';
import { otherAnswers, taskOf, withInstructions } from './instructions.js';
import type { TableOptions } from './planned-row.js';

/** Adds the task to a chain's usual table with blanks, or the other right answers to its key. */
export function* exerciseTable(
  excerpt: Excerpt,
  table: ChainTable,
  options: TableOptions,
): Work<ChainTable> {
  const steps = yield* chainSteps(excerpt, chainDecisions(excerpt, { decisions: false }), options);
  const instructions = options.solution
    ? { otherAnswers: otherAnswers(steps, excerpt, options) }
    : { task: taskOf(table.rows, steps, excerpt, options) };
  return withInstructions(table, instructions);
}
