import { describeTable } from '../../../draw/table/describe-table.js';
import {
  type ChainTable,
  type TableCell,
  type TableRow,
  tableWords,
} from '../../../draw/table/table.js';
import type { Excerpt } from '../../../similarity/chain/excerpt.js';
import { itemAt } from '../../../support/collections/item-at.js';
import type { Work } from '../../../support/work.js';
import { isBlank } from '../hidden-parts.js';
import { isWordless } from '../wordless.js';
import { blankDefinitions } from './blank-names.js';
import { type ChainStep, chainSteps } from './chain-steps.js';
import { chainTable, shownDecisions } from './chain-table.js';
import { columnsOf, excerptTable } from './excerpt-table.js';
import { otherExecutions, taskOf } from './instructions.js';
import type { PlannedRow, TableOptions } from './planned-row.js';
import { questionArgument } from './question-argument.js';
import { tableRow } from './table-row.js';
import { witnessBoxes } from './witness-boxes.js';

/** A longer chain keeps its small cells, because cells for a pen would take several pages. */
export const MAX_QUESTION_EXECUTIONS = 16;

/**
 * Builds a chain with executions to draw with a pen, or its key. It has the cells of a paper
 * worksheet, without any marks or headings.
 */
export function* questionTable(excerpt: Excerpt, options: TableOptions): Work<ChainTable> {
  const asked = { ...options, solution: false };
  const unmarked = { ...asked, marks: false };
  const { title, lead: premises } = yield* chainTable(excerpt, asked);
  const decided = shownDecisions(excerpt, asked);
  const steps = yield* chainSteps(excerpt, decided, asked);
  const boxes = yield* witnessBoxes(excerpt, options);

  const row = questionRow(excerpt, steps, unmarked);
  const last = itemAt(row.cells, -1);
  const isCarried = decided.decisions.at(-1)?.reason === 'link' && Boolean(last.outcome?.shown);
  const cells = isCarried ? row.cells.with(-1, withReason(last)) : row.cells;
  const { lead, caption } = questionArgument(premises, decided);

  const tableWith = (shown: readonly TableCell[]): ChainTable => {
    const rows = boxes.addTo([{ ...row, cells: shown }]);
    return excerptTable(excerpt, { title, lead, caption, steps, rows }, unmarked);
  };
  const question = tableWith(cells);
  const shown = options.solution ? tableWith(cells.map(solved)) : question;

  // A key has the question's text above its cells, so that they stay in place.
  const definitions = blankDefinitions(steps, excerpt, options);
  const solutionRules = shown.notes.filter((note) => !question.notes.includes(note));
  const hasKeyWords = options.solution && !isWordless(options);
  const alternatives = hasKeyWords ? otherExecutions(steps, excerpt, options) : undefined;
  const table: ChainTable = {
    ...shown,
    task: taskOf(question.rows, excerpt.model, options),
    lead: [definitions, ...lead].filter(Boolean),
    notes: [
      ...question.notes,
      ...solutionRules.map((rule) => `in this solution, ${rule}`),
      ...boxes.notes,
      ...(alternatives ? [alternatives] : []),
    ],
    hasLargeCells: true,
  };
  return { ...table, description: describeTable(table) };
}

/** Puts all executions into one row, which states only the decisions at its two ends. */
function questionRow(
  excerpt: Excerpt,
  chain: readonly ChainStep[],
  options: TableOptions,
): TableRow {
  const steps = chain.map((step, i) => {
    const isEnd = i === 0 || i === chain.length - 1;
    return { ...step, outcome: isEnd ? step.outcome : undefined };
  });
  const planned: PlannedRow = { role: 'segment', steps, columns: columnsOf(excerpt) };
  const row = tableRow(planned, excerpt.model, options);

  const cells = row.cells.map(
    (cell, i): TableCell => ({ ...cell, isAnswer: isBlank(itemAt(steps, i).index, options) }),
  );
  return { ...row, cells, isQuestion: true };
}

/** Adds the reason to a decision that the links have carried. A contradiction has its own words. */
function withReason(cell: TableCell): TableCell {
  const { outcome } = cell;
  if (outcome === undefined || outcome.isContradiction) {
    return cell;
  }
  return { ...cell, outcome: { ...outcome, ...tableWords(`${outcome.solution} by the links`) } };
}

/** Fills in a blank execution. A given one also draws the senders that fail only in an answer. */
function solved(cell: TableCell): TableCell {
  const { diagram, notation, summary } = cell.solution ?? cell;
  if (!cell.isAnswer) {
    return { ...cell, diagram };
  }
  const outcome = cell.outcome && { ...cell.outcome, shown: cell.outcome.solution };
  return { ...cell, diagram, notation, summary, outcome };
}
