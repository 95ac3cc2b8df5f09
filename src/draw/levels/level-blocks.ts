import type { Block, Figure, TextRole } from '../layout/figure.js';
import { text } from '../layout/items.js';
import { legendBlock, legendOf } from '../layout/legend.js';
import { lines, measure } from '../model/label.js';
import { LEADING, textLines } from './level-row.js';
import type { LevelCell, LevelRow, ProofLevels } from './proof-levels.js';

/* The words around a level's row, which the page and the slides have in common. */

/** Sentences have many narrow letters, so a line holds more than `measure` assumes. */
const PROSE_FACTOR = 1.12;

export function figureOf({ title, rows }: ProofLevels, block: Block, stroke: number): Figure {
  const description = rows.map((it) => `${it.heading}. ${it.explanation ?? ''}`.trim()).join(' ');
  return { ...block, title, description, stroke };
}

/** The symbols that these cells use, and the note on which messages are drawn. */
export function legendFor(
  cells: readonly LevelCell[],
  note: string | undefined,
  width: number,
  font: number,
): Block {
  const symbols = legendOf(
    cells.map((it) => it.diagram),
    { message: '', unchanged: 'message', changed: 'changed' },
  );
  const notes = note ? lines(note, width, font).map((words) => ({ items: [], words })) : [];
  return legendBlock([...symbols, ...notes], width, font);
}

/** The heading, with the number of failures at the right, and the explanation. */
export function wordsAbove(row: LevelRow, width: number, font: number): readonly Block[] {
  const size = 1.12 * font;
  const room = width - measure(row.cost, font);
  const heading = textLines(lines(row.heading, room, size), 'start', size, 'name');
  const corner = { x: width, y: (LEADING * size) / 2 };
  const items = [...heading.items, text(corner, 'end', row.cost, font, 'name', 'changed')];
  return [{ ...heading, width, items }, ...paragraph(row.explanation, width, font, 'caption')];
}

/** Left-aligned text, or nothing. */
export function paragraph(
  content: string | undefined,
  width: number,
  size: number,
  role: TextRole,
): readonly Block[] {
  if (!content) return [];
  return [{ ...textLines(lines(content, PROSE_FACTOR * width, size), 'start', size, role), width }];
}
