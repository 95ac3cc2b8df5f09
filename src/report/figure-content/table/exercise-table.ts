import type { ChainTable } from '../../../draw/table/table.js';
import type { Excerpt } from '../../../similarity/chain/excerpt.js';
import type { Work } from '../../../support/work.js';
import { withoutBlanks } from '../hidden-parts.js';
import { blankDefinitions } from './blank-names.js';
import { chainSteps } from './chain-steps.js';
import { shownDecisions } from './chain-table.js';
import { otherAnswers, taskOf, withInstructions } from './instructions.js';
import type { TableOptions } from './planned-row.js';

/**
 * Builds a chain's usual table with blanks, and states the task. Its key is the table without
 * blanks, and says which other answers are right.
 */
export function* exerciseTable(
  excerpt: Excerpt,
  build: (options: TableOptions) => Work<ChainTable>,
  options: TableOptions,
): Work<ChainTable> {
  const steps = yield* chainSteps(excerpt, shownDecisions(excerpt, options), options);
  if (options.solution) {
    const key = yield* build({ ...withoutBlanks(options), solvedIndices: options.blankIndices });
    return withInstructions(key, { otherAnswers: otherAnswers(steps, excerpt, options) });
  }

  const table = yield* build(options);
  const definitions = [...(table.definitions ?? []), blankDefinitions(steps, excerpt, options)];
  const task = taskOf(table.rows, steps, excerpt, options);
  return withInstructions({ ...table, definitions }, { task });
}
