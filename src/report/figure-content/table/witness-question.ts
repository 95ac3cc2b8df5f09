import { describeTable } from '../../../draw/table/describe-table.js';
import type { ChainTable } from '../../../draw/table/table.js';
import type { Excerpt } from '../../../similarity/chain/excerpt.js';
import type { Work } from '../../../support/work.js';
import { chainTable, shownDecisions } from './chain-table.js';
import { taskOf } from './instructions.js';
import type { TableOptions } from './planned-row.js';
import { questionArgument } from './question-argument.js';
import { UNDRAWN_NOTE } from './undrawn-notes.js';
import { witnessBoxes } from './witness-boxes.js';

const SENDERS_NOTE =
  'each row draws the messages that matter in it, so an execution can look different where the ' +
  'next row repeats it';

/**
 * Builds the question that asks only for a chain's witnesses, or its key. It is the chain's table
 * without marks, so it has the rows of the proof, with a box above each link.
 */
export function* witnessQuestion(excerpt: Excerpt, options: TableOptions): Work<ChainTable> {
  const asked = { ...options, marks: false, solution: false };
  const unmarked = yield* chainTable(excerpt, asked);
  const boxes = yield* witnessBoxes(excerpt, options);
  const { rowsWithin } = unmarked;

  const rows = boxes.addTo(unmarked.rows);
  const changesSenders = unmarked.notes.includes(UNDRAWN_NOTE) && rows.length > 1;
  const question: ChainTable = {
    ...unmarked,
    ...questionArgument(unmarked.lead, shownDecisions(excerpt, asked)),
    task: taskOf(rows, excerpt.model, options),
    rows,
    rowsWithin: rowsWithin && ((capacity) => boxes.addTo(rowsWithin(capacity))),
    notes: [...unmarked.notes, ...(changesSenders ? [SENDERS_NOTE] : []), ...boxes.notes],
  };
  return { ...question, description: describeTable(question) };
}
