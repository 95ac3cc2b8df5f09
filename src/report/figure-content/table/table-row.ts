import {
  type TableCell,
  type TableRow,
  type TableWords,
  tableWords,
  wordlessRow,
} from '../../../draw/table/table.js';
import type { Model } from '../../../kernel/index.js';
import { hasBlanks, hides, withBlanksSolved, withoutBlanks } from '../hidden-parts.js';
import { isWordless } from '../wordless.js';
import { rowCells } from './cell-builder.js';
import type { PlannedRow, TableOptions } from './planned-row.js';

/**
 * Builds a row of any table. If the figure has a blank execution, no row says what its steps do,
 * because the words of one row also explain the others.
 */
export function tableRow(planned: PlannedRow, model: Model, options: TableOptions): TableRow {
  if (options.solution) {
    return tableRow(planned, model, withoutBlanks(options));
  }

  const { role, label, askedLabel = '', column = 0, steps } = planned;
  const { blankIndices, blankWitnesses } = options;
  const isQuiet = hides(options, 'steps') || (blankWitnesses && planned.mayNameWitness);
  const said = (words: string | undefined, instead = ''): TableWords | undefined =>
    words ? tableWords(words, isQuiet ? instead : words) : undefined;
  const solutions = hasBlanks(options) ? rowCells(planned, model, withBlanksSolved(options)) : [];
  const cells = rowCells(planned, model, options).map((cell, i): TableCell => {
    const { index, name, askedName = name, origin, words, outcome, decision } = steps[i]!;
    const isContradiction = decision?.required !== undefined;
    const shown = blankIndices?.has(index) ? '' : outcome;
    return {
      ...cell,
      name: askedName,
      origin,
      solution: solutions[i],
      step: said(words),
      outcome: outcome ? { ...tableWords(outcome, shown), isContradiction } : undefined,
    };
  });
  const row: TableRow = {
    role,
    label: said(label, askedLabel),
    cost: said(planned.cost),
    explanation: said(planned.explanation),
    remark: said(planned.remark),
    column,
    cells,
  };
  return isWordless(options) ? wordlessRow(row) : row;
}
