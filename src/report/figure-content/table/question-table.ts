import { describeTable } from '../../../draw/table/describe-table.js';
import { chainSpans } from '../../../draw/table/question-lines.js';
import type { ChainTable, TableCell, TableRow } from '../../../draw/table/table.js';
import type { Excerpt } from '../../../similarity/chain/excerpt.js';
import { itemAt } from '../../../support/collections/item-at.js';
import type { Work } from '../../../support/work.js';
import { isMereList } from '../chain-links.js';
import { hasBlankExecutions, isBlank } from '../hidden-parts.js';
import { isWordless } from '../wordless.js';
import { chainRows } from './chain-rows.js';
import { type ChainStep, chainSteps } from './chain-steps.js';
import { namedTitle } from './chain-table.js';
import { columnsOf, excerptTable } from './excerpt-table.js';
import { otherExecutions } from './instructions.js';
import type { TableOptions } from './planned-row.js';
import { questionWords } from './question-words.js';
import { usualCapacity } from './row-spans.js';
import { tableRow } from './table-row.js';
import { witnessBoxes } from './witness-boxes.js';

/** A longer chain keeps its small cells, because cells for a pen would take several pages. */
export const MAX_QUESTION_EXECUTIONS = 16;

type ChainRows = Pick<ChainTable, 'rows' | 'rowsWithin'>;

interface RowChoice {
  /** Whether all executions stay in one row, which the figure's own layout arranges. */
  readonly isOneRow?: boolean | undefined;
}

/**
 * Builds a chain that students complete with a pen, or its key. It has no marks and no decisions,
 * so that it looks the same whether or not its links hold.
 */
export function* questionTable(
  excerpt: Excerpt,
  options: TableOptions,
  { isOneRow }: RowChoice = {},
): Work<ChainTable> {
  const asked = { ...options, solution: false, marks: false, isQuestion: true };
  const steps = yield* chainSteps(excerpt, asked);
  const boxes = yield* witnessBoxes(excerpt, options);

  const isForDrawing = hasBlankExecutions(options) && steps.length <= MAX_QUESTION_EXECUTIONS;
  const { rows, rowsWithin } =
    isForDrawing || isOneRow
      ? rowsForDrawing(excerpt, steps, asked, { isOneRow })
      : yield* chainRows(excerpt, steps, asked);
  const completed = (plain: readonly TableRow[], isKey = options.solution): readonly TableRow[] =>
    boxes.addTo(plain.map((row) => questionRow(row, isKey)));

  const tableWith = (shown: readonly TableRow[]): ChainTable =>
    excerptTable(excerpt, { title: namedTitle(steps), steps, rows: shown }, asked);
  const question = tableWith(completed(rows, false));
  const shown = options.solution ? tableWith(completed(rows)) : question;

  // A key has the question's text above its cells, so that they stay in place.
  const solutionRules = shown.notes.filter((note) => !question.notes.includes(note));
  const keyNotes = [
    ...solutionRules.map((rule) => `in this solution, ${rule}`),
    ...alternatives(excerpt, steps, options),
  ];
  const table: ChainTable = {
    ...shown,
    ...questionWords(excerpt, steps, question.rows, options),
    notes: question.notes,
    rowsWithin: rowsWithin && ((capacity) => completed(rowsWithin(capacity))),
    hasLargeCells: isForDrawing || shown.hasLargeCells,
    question: { longAnswers: boxes.longAnswers, keyNotes },
  };
  return { ...table, description: describeTable(table) };
}

/** Makes a row of each line, so that it draws only the senders that matter there. */
function rowsForDrawing(
  excerpt: Excerpt,
  steps: readonly ChainStep[],
  options: TableOptions,
  { isOneRow }: RowChoice,
): ChainRows {
  const { model } = excerpt;
  const columns = columnsOf(excerpt);
  const rowOf = (part: readonly ChainStep[]): TableRow => {
    const own = part.with(0, { ...itemAt(part, 0), relation: undefined });
    return tableRow({ role: 'segment', steps: own, columns }, model, options);
  };

  // The lines of a list do not overlap, but the rows of a table do.
  if (isOneRow || isMereList(excerpt)) {
    return { rows: [rowOf(steps)] };
  }

  const blanks = steps.map(({ index }) => isBlank(index, options));
  const rowsWithin = (capacity: number): readonly TableRow[] =>
    chainSpans(blanks, capacity).map(({ start, end }) => rowOf(steps.slice(start, end + 1)));
  return { rows: rowsWithin(usualCapacity(model.rounds)), rowsWithin };
}

function questionRow(row: TableRow, isKey = false): TableRow {
  const cells = row.cells.map((cell) => ({ ...cell, isAnswer: cell.summary === undefined }));
  return { ...row, cells: isKey ? cells.map(solved) : cells, isQuestion: true };
}

/** Fills in a blank execution. */
function solved(cell: TableCell): TableCell {
  const { diagram, notation, summary } = cell.solution ?? cell;
  return { ...cell, diagram, notation, summary };
}

/** Says in a key which other executions are right. */
function alternatives(
  excerpt: Excerpt,
  steps: readonly ChainStep[],
  options: TableOptions,
): readonly string[] {
  if (!options.solution || isWordless(options)) {
    return [];
  }
  const others = otherExecutions(steps, excerpt, options);
  return others ? [others] : [];
}
