import type { ChainTable, TableCell, TableRow } from '../../../draw/table/table.js';
import type { Model } from '../../../kernel/model/model.js';
import { relationTo } from '../../../report/figure-content/chain-links.js';
import { failingIn } from '../../../report/figure-content/table/drawn-senders.js';
import { withGivenInputs } from '../../../report/figure-content/table/given-inputs.js';
import type { TableOptions } from '../../../report/figure-content/table/planned-row.js';
import { tableRow, withGivenFrames } from '../../../report/figure-content/table/table-row.js';
import { itemAt } from '../../../support/collections/item-at.js';
import type { Names } from '../../../support/text/names.js';
import type { ExerciseSteps } from '../exercise.js';

/* The figures of the exercises on chains and views. They have the cells and blanks of `draw`. */

export interface StepsLook extends Pick<TableOptions, 'names' | 'highlight' | 'messages'> {
  /** `judged` marks what changes and who notices. `claimed` shows every link as valid. */
  readonly links: 'asked' | 'claimed' | 'judged' | 'none';
  /** The positions of the empty cells. */
  readonly blank?: readonly number[];
  /** Whether a process that sends nothing is only a cross. By default, its lost messages show. */
  readonly isSilenceBare?: boolean;
}

/** Builds an exercise's cells. Nothing in them, not even their size, depends on a blank. */
export function stepCells(
  model: Model,
  chain: ExerciseSteps,
  { links, blank = [], isSilenceBare, ...options }: StepsLook,
): readonly TableCell[] {
  const claims = { model, steps: chain.map((it) => ({ ...it, isClaimed: links !== 'judged' })) };
  const steps = chain.map(({ execution, name }, i) => ({
    execution,
    name,
    index: BigInt(i),
    relation: i > 0 && links !== 'none' ? relationTo(claims, i) : undefined,
    marks: 'changes' as const,
  }));
  const failing = chain.flatMap((it, i) => (blank.includes(i) ? [] : failingIn(it.execution)));
  const senders = isSilenceBare ? [] : failing;
  const blankIndices = blank.length > 0 ? new Set(blank.map(BigInt)) : undefined;
  // An exercise has its own task, which does not say to keep the inputs.
  const asked = withGivenInputs(steps, { model }, { blankIndices, caption: false });
  const { cells } = tableRow({ role: 'segment', steps: asked, senders }, model, {
    ...options,
    marks: links === 'judged',
    // Students need the values' full names, which a legend would let the cells shorten.
    legend: false,
    blankWitnesses: links === 'asked',
    blankIndices,
  });
  return cells.map((it) => ({ ...it, solution: undefined }));
}

/** The number of cells that fill a line and are still large enough to draw in. */
export function cellsAcross({ n, rounds }: Model, cells: number): number {
  if (rounds === 2) return cells > 3 && n < 5 ? 4 : 3;
  return rounds === 1 ? 4 : 2;
}

export function sheetTable(model: Model, ...lines: readonly (readonly TableCell[])[]): ChainTable {
  const rows = lines.map(
    (cells): TableRow => ({ role: 'step', column: 0, cells, isWordless: true }),
  );
  return {
    kind: 'chain-table',
    title: lines.flatMap((cells) => cells.flatMap((it) => it.name || [])).join(', '),
    description: '',
    lead: [],
    notes: [],
    rows,
    caption: undefined,
    hasLargeCells: true,
    penCells: cellsAcross(model, itemAt(lines, 0).filter((cell) => !cell.isNameOnly).length),
  };
}

/**
 * Draws a question in this look, or its solution with every link judged. The solution to a question
 * with blanks keeps the given frames. In any other, the marks in the frames are the answer.
 */
export function questionSteps(
  model: Model,
  steps: ExerciseSteps,
  look: StepsLook,
): (isSolved: boolean, names?: Names) => ChainTable {
  return (isSolved, names) => {
    const question = stepCells(model, steps, { ...look, names });
    if (!isSolved) {
      return sheetTable(model, question);
    }

    const key = stepCells(model, steps, { ...look, links: 'judged', blank: [], names });
    return sheetTable(model, look.links === 'asked' ? withGivenFrames(key, question) : key);
  };
}
