import type { ChainTable } from '../../../draw/table/table.js';
import type { Excerpt } from '../../../similarity/chain/excerpt.js';
import type { Work } from '../../../support/work.js';
import { chainSteps } from './chain-steps.js';
import { otherAnswers, taskOf } from './instructions.js';
import type { TableOptions } from './planned-row.js';

/** Adds the task to a chain's usual table with blanks, or the other right answers to its key. */
export function* exerciseTable(
  excerpt: Excerpt,
  table: ChainTable,
  options: TableOptions,
): Work<ChainTable> {
  const steps = yield* chainSteps(excerpt, options);
  const instructions = options.solution
    ? { otherAnswers: otherAnswers(steps, excerpt, options) }
    : { task: taskOf(table.rows, steps, excerpt, options) };

  // The versions for slides and for text get the same instructions.
  const { scenes, inText } = table;
  const instructed = <Version>(version: Version): Version => ({ ...version, ...instructions });
  return {
    ...instructed(table),
    scenes: scenes && (() => instructed(scenes())),
    inText: inText && (() => instructed(inText())),
  };
}
