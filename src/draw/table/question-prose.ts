import { row, stack } from '../layout/arrange.js';
import type { Block } from '../layout/figure.js';
import type { SheetOptions } from '../layout/lay-out-picture.js';
import { type ChainTable, sentenceOf, type TableLine, type TableRow } from './table.js';
import type { TableGrid } from './table-grid.js';
import { legendBlocks } from './table-legend.js';
import { framedParagraph, paragraph } from './table-prose.js';

/* The paragraphs around the rows of a question. */

/** Lays out the setting, the definitions, the task, how to read the diagrams, and the legend. */
export function questionOpening(
  table: ChainTable,
  lines: readonly TableLine[],
  grid: TableGrid,
  legend: SheetOptions['legend'],
): readonly Block[] {
  const { lead, definitions = [], task, notes, rows } = table;
  const reading = [...notes.map(sentenceOf), ...repetitionNote(lines)].join(' ');
  const blocks = [
    ...[...lead, ...definitions].flatMap((words) => paragraph(words, grid)),
    ...paragraph(task, grid, 'heading'),
    ...paragraph(reading, grid),
    ...steadyLegend(rows, grid, legend),
  ];
  return blocks.length > 0 ? [stack(blocks, 0.3 * grid.proseFont, 'left')] : [];
}

/** A key's legend may list more than its question's, so both get the room for the longer one. */
function steadyLegend(
  rows: readonly TableRow[],
  grid: TableGrid,
  legend: SheetOptions['legend'],
): readonly Block[] {
  const solved = rows.map((it) => ({
    ...it,
    cells: it.cells.map((cell) => cell.solution ?? cell),
  }));
  const [longest] = legendBlocks(solved, grid, legend);
  return legendBlocks(rows, grid, legend).map((block) => ({
    ...block,
    height: Math.max(block.height, longest?.height ?? 0),
  }));
}

/** An execution that two rows share could otherwise be taken for two. */
function repetitionNote(lines: readonly TableLine[]): readonly string[] {
  const isRepeating = lines.some(({ isContinued, isWordless }) => isContinued && !isWordless);
  return isRepeating ? ['Each row starts with the last execution of the row above.'] : [];
}

/** Lays out the word "Solution" of a key, followed by how to grade with it. */
export function keyOpening({ otherAnswers }: ChainTable, grid: TableGrid): readonly Block[] {
  const [heading] = paragraph(otherAnswers && 'Solution.', grid, 'heading');
  if (heading === undefined) {
    return [];
  }
  const gap = grid.proseFont / 3;
  const words = paragraph(otherAnswers, { ...grid, width: grid.width - heading.width - gap });
  const height = Math.max(...words.map((block) => block.height));
  return [row([{ ...heading, height }, ...words], gap)];
}

/** Maximum number of lists of witnesses in one shaded frame, within which no page can end. */
const ANSWERS_PER_FRAME = 10;

/** Lays out the notes that only a key has. They come last, where they cannot move the rows. */
export function keyClosing({ question }: ChainTable, grid: TableGrid): readonly Block[] {
  const { longAnswers = [], keyNotes = [] } = question ?? {};
  const frames: Block[] = [];
  for (let start = 0; start < longAnswers.length; start += ANSWERS_PER_FRAME) {
    const answers = longAnswers.slice(start, start + ANSWERS_PER_FRAME);
    frames.push(...framedParagraph(answers.map(sentenceOf).join(' '), grid, 'answer'));
  }
  return [...frames, ...paragraph(keyNotes.map(sentenceOf).join(' '), grid)];
}
