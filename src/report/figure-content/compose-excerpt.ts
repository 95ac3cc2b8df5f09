import type { ChainTable } from '../../draw/table/table.js';
import type { Excerpt } from '../../similarity/chain/excerpt.js';
import type { Work } from '../../support/work.js';
import { asksSimilarity, hasBlanks, hides } from './hidden-parts.js';
import { chainTable } from './table/chain-table.js';
import { exerciseTable } from './table/exercise-table.js';
import type { TableOptions } from './table/planned-row.js';
import { questionTable } from './table/question-table.js';
import { executionTable, linkTable, similarityQuestion } from './table/small-tables.js';

/** How a chain's executions are arranged: a single one, a pair to compare, or a row. */
export type Arrangement = 'single' | 'link' | 'strip';

/** Composes the table of an excerpt. It yields the number of executions that are done. */
export function* composeExcerpt(
  excerpt: Excerpt,
  arrangement: Arrangement,
  options: TableOptions,
): Work<ChainTable> {
  if (!hasBlanks(options) && !options.solution) {
    return yield* usualTable(excerpt, arrangement, options);
  }

  if (arrangement === 'strip' && isQuestionForPen(excerpt, options)) {
    return yield* questionTable(excerpt, options);
  }

  const table = yield* usualTable(excerpt, arrangement, options);
  return yield* exerciseTable(excerpt, table, options);
}

function* usualTable(
  excerpt: Excerpt,
  arrangement: Arrangement,
  options: TableOptions,
): Work<ChainTable> {
  if (asksSimilarity(excerpt, options)) {
    return options.solution ? linkTable(excerpt, options) : similarityQuestion(excerpt, options);
  }
  if (arrangement === 'strip') return yield* chainTable(excerpt, options);
  return arrangement === 'link' ? linkTable(excerpt, options) : executionTable(excerpt, options);
}

function isQuestionForPen(excerpt: Excerpt, options: TableOptions): boolean {
  const asksForParts = hasBlanks(options) && !hides(options, 'contents');
  return asksForParts && !options.isForReading && !asksSimilarity(excerpt, options);
}
