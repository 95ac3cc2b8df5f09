import {
  type TableCell,
  type TableRow,
  type TableWords,
  tableWords,
  wordlessRow,
} from '../../../draw/table/table.js';
import type { Model } from '../../../kernel/index.js';
import { itemAt } from '../../../support/collections/item-at.js';
import { hasBlanks, hides, withBlanksSolved, withoutBlanks } from '../hidden-parts.js';
import { isWordless } from '../wordless.js';
import { rowCells } from './cell-builder.js';
import type { PlannedRow, TableOptions } from './planned-row.js';

/**
 * Builds a row of any table. If the figure has a blank execution, no row says what its steps do,
 * because the words of one row also explain the others. A key keeps its question's given frames.
 */
export function tableRow(planned: PlannedRow, model: Model, options: TableOptions): TableRow {
  if (options.solution) {
    const question = tableRow(planned, model, { ...options, solution: false });
    const key = tableRow(planned, model, withoutBlanks(options));
    return { ...key, cells: withGivenFrames(key.cells, question.cells) };
  }

  const row = hides(options, 'argument') ? withoutDecisions(planned) : planned;
  const built = builtRow(row, model, options);
  return isWordless(options) ? wordlessRow(built) : built;
}

/** Gives the cells of a key the diagrams that its question shows, and their sizes. */
export function withGivenFrames(
  key: readonly TableCell[],
  question: readonly TableCell[],
): readonly TableCell[] {
  return key.map((cell, i) => {
    const { diagram, ahead, summary, solution } = itemAt(question, i);
    const isGiven = summary !== undefined;
    // A decision is stated outside the frame.
    const frame = { diagram: { ...diagram, decision: cell.diagram.decision }, ahead };
    return { ...cell, ...(isGiven && frame), solution };
  });
}

function withoutDecisions(row: PlannedRow): PlannedRow {
  const steps = row.steps.map((step) => ({ ...step, decision: undefined, outcome: undefined }));
  return { ...row, steps };
}

function builtRow(planned: PlannedRow, model: Model, options: TableOptions): TableRow {
  const { role, label, askedLabel = '', column = 0, steps } = planned;
  const isQuiet = hides(options, 'steps') || (options.blankWitnesses && planned.mayNameWitness);
  const said = (words: string | undefined, instead = ''): TableWords | undefined =>
    words ? tableWords(words, isQuiet ? instead : words) : undefined;

  const drawn = rowCells(planned, model, options);
  const solutions = hasBlanks(options)
    ? withGivenFrames(rowCells(planned, model, withBlanksSolved(options)), drawn)
    : [];
  const cells = drawn.map((cell, i): TableCell => {
    const { origin, words, outcome, decision } = itemAt(steps, i);
    const isContradiction = decision?.required !== undefined;
    return {
      ...cell,
      origin,
      solution: solutions[i],
      step: said(words),
      outcome: outcome ? { ...tableWords(outcome), isContradiction } : undefined,
    };
  });

  return {
    role,
    label: said(label, askedLabel),
    cost: said(planned.cost),
    explanation: said(planned.explanation),
    remark: said(planned.remark),
    column,
    cells,
  };
}
