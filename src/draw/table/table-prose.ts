import { padded } from '../layout/arrange.js';
import type { Block, TextRole } from '../layout/figure.js';
import { box, group, text } from '../layout/items.js';
import type { Emphasis } from '../model/diagram.js';
import { proseLines, proseWidth } from './prose-width.js';
import { type TableWords, tableWords } from './table.js';
import type { TableGrid } from './table-grid.js';

/* The sentences around a table's cells. */

interface ProseLook {
  readonly role: TextRole;
  readonly emphasis: Emphasis;
  /** How much wider than usual the letters are. */
  readonly stretch: number;
}

/** How much wider bold letters are. */
export const BOLD_STRETCH = 1.15;

const LOOKS = {
  heading: { role: 'name', emphasis: 'lit', stretch: BOLD_STRETCH },
  answer: { role: 'answer', emphasis: 'plain', stretch: BOLD_STRETCH },
  label: { role: 'name', emphasis: 'plain', stretch: 1 },
  sentence: { role: 'caption', emphasis: 'plain', stretch: 1 },
  note: { role: 'note', emphasis: 'plain', stretch: 1 },
} as const satisfies Record<string, ProseLook>;

/** Left-aligned text in the room that its solution needs, or nothing if there are no words. */
export function paragraph(
  words: TableWords | string | undefined,
  { width, proseFont: font, spacing }: TableGrid,
  look: keyof typeof LOOKS = 'sentence',
): readonly Block[] {
  const { solution, shown } = typeof words === 'object' ? words : tableWords(words ?? '');
  if (solution === '') return [];
  const { role, emphasis, stretch } = LOOKS[look];
  const leading = spacing.leading * font;
  const whole = proseLines(solution, width, stretch * font);
  const own = shown ? proseLines(shown, width, stretch * font) : [];
  const block = {
    width: Math.max(...[...whole, ...own].map((it) => proseWidth(it, stretch * font))),
    height: Math.max(whole.length, own.length) * leading,
    items: own.map((it, i) =>
      text({ x: 0, y: (i + 0.5) * leading }, 'start', it, font, role, emphasis),
    ),
  };
  return [block];
}

/** A paragraph that is indented after a bullet. */
export function listItem(words: string, grid: TableGrid): readonly Block[] {
  const { proseFont: indent, spacing } = grid;
  const bullet = text({ x: 0, y: (spacing.leading * indent) / 2 }, 'start', '•', indent, 'caption');
  return paragraph(words, { ...grid, width: grid.width - indent }).map((block) => ({
    ...block,
    width: indent + block.width,
    items: [bullet, group(block.items, { x: indent, y: 0 })],
  }));
}

const FRAMES = {
  contradiction: { look: 'label', role: 'change' },
  answer: { look: 'answer', role: 'answer' },
} as const;

/** Lays out a contradiction in its frame, or a key's answers in a shaded one. */
export function framedParagraph(
  words: string | undefined,
  grid: TableGrid,
  kind: keyof typeof FRAMES = 'contradiction',
): readonly Block[] {
  const { look, role } = FRAMES[kind];
  const inset = 3 * grid.zoom;
  return paragraph(words, { ...grid, width: grid.width - 2 * inset }, look).map((it) => {
    const { width, height, items } = padded(it, inset);
    const frame = box({ x: width / 2, y: height / 2 }, width, height, 3, role);
    return { width, height, items: [frame, ...items] };
  });
}
