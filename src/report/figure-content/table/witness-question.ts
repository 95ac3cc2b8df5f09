import { describeTable } from '../../../draw/table/describe-table.js';
import type { ChainTable } from '../../../draw/table/table.js';
import type { Excerpt } from '../../../similarity/chain/excerpt.js';
import type { Work } from '../../../support/work.js';
import { chainTable } from './chain-table.js';
import { taskOf } from './instructions.js';
import type { TableOptions } from './planned-row.js';
import { witnessBoxes } from './witness-boxes.js';

/**
 * Builds the question that asks only for a chain's witnesses, or its key. It is the chain's table
 * without marks, so it has the rows of the proof, with a box above each link.
 */
export function* witnessQuestion(excerpt: Excerpt, options: TableOptions): Work<ChainTable> {
  const unmarked = yield* chainTable(excerpt, { ...options, marks: false, solution: false });
  const boxes = yield* witnessBoxes(excerpt, options);
  const { rowsWithin } = unmarked;

  const rows = boxes.addTo(unmarked.rows);
  const question: ChainTable = {
    ...unmarked,
    task: taskOf(rows, excerpt.model, options),
    rows,
    rowsWithin: rowsWithin && ((capacity) => boxes.addTo(rowsWithin(capacity))),
    notes: [...unmarked.notes, ...boxes.notes],
  };
  return { ...question, description: describeTable(question) };
}
