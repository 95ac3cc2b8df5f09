import { padded, stack } from '../layout/arrange.js';
import { relationBlock, slotWidth } from '../layout/cells.js';
import type { Block, Figure, Item, TextRole } from '../layout/figure.js';
import { box, group, line, text } from '../layout/items.js';
import { layOut } from '../layout/layout.js';
import { legendBlock, legendOf } from '../layout/legend.js';
import { METRICS, type Metrics } from '../layout/metrics.js';
import { lines, measure } from '../model/label.js';
import type { LevelRow, ProofLevels } from './proof-levels.js';

/** The width of the text on an A4 page with margins of 2 cm. */
const WIDTH = 640;

/** The part of such a page's height that is left for the diagrams. */
const DIAGRAMS_HEIGHT = 360;

const [FONT, SLIDE_FONT, SMALL, LEADING] = [10.5, 11.5, 9, 1.2];
const [PADDING, MARGIN] = [4, 2];
const [MIN_ROUND, MAX_ROUND] = [16, 52];

/** Smaller than `compact`, so that seven rows fit on a page. A slide has taller diagrams. */
const PAGE: Metrics = {
  ...METRICS.compact,
  font: 9.5,
  small: 7.5,
  row: 11,
  crowdedRow: 11,
  pill: 5,
  header: 10,
  edge: 1,
  pad: 3,
  dot: 1,
  cross: 2.8,
};
const SLIDE: Metrics = { ...PAGE, row: 19, crowdedRow: 16, pill: 6 };

/** All rows in frames, with lines from each opened ≈ to the frame that opens it. */
export function levelsFigure(levels: ProofLevels, limit = WIDTH, legend = true): Figure {
  const width = Math.max(limit - 2 * MARGIN, minWidth(levels, PAGE));
  const processLines = levels.rows.length * levels.rows[0]!.cells[0]!.diagram.rows.length;
  const height = Math.max(PAGE.row, Math.min(METRICS.compact.row, DIAGRAMS_HEIGHT / processLines));
  const rows = levels.rows.map((row) => framedRow(row, { ...PAGE, row: height }, width));
  const footer = [
    ...(legend ? [legendFor(levels.rows, width)] : []),
    ...paragraph(levels.caption, width, FONT - 1, 'caption'),
  ];
  return figureOf(
    levels,
    stack(
      [...paragraph(levels.lead, width, FONT - 1, 'caption'), stack(rows, 0, 'left'), ...footer],
      PADDING,
      'centre',
    ),
  );
}

/** One slide per row. The last has the caption. */
export function levelSlides(levels: ProofLevels, limit: number, legend = true): readonly Figure[] {
  const width = Math.max(limit - 2 * MARGIN, minWidth(levels, SLIDE));
  // The slide is scaled down if its diagrams need more width, so the text grows to make up for it.
  const font = (SLIDE_FONT * width) / limit;
  return levels.rows.map((row, i, rows) => {
    const blocks = [
      ...wordsAbove(row, width, font + 1),
      executionsWithin(row, SLIDE, width),
      ...(legend ? [legendFor([row], width)] : []),
      ...paragraph(i === 0 ? levels.lead : undefined, width, 0.85 * font, 'note'),
      ...paragraph(i === rows.length - 1 ? levels.caption : undefined, width, 0.85 * font, 'note'),
    ];
    return figureOf(levels, stack(blocks, PADDING, 'centre'));
  });
}

function figureOf({ title, rows }: ProofLevels, block: Block): Figure {
  const description = rows.map((it) => `${it.heading}. ${it.explanation ?? ''}`.trim()).join(' ');
  return { ...padded(block, MARGIN), title, description, stroke: 0.5 };
}

function legendFor(rows: readonly LevelRow[], width: number): Block {
  const diagrams = rows.flatMap(({ cells }) => cells.map((it) => it.diagram));
  return legendBlock(
    legendOf(diagrams, {
      message: '',
      unchanged: 'message',
      changed: 'changed input or message',
    }),
    width,
    SMALL,
  );
}

function minWidth({ rows }: ProofLevels, metrics: Metrics): number {
  return Math.max(...rows.map((it) => executions(it, metrics, MIN_ROUND).width)) + 2 * PADDING;
}

function framedRow(row: LevelRow, metrics: Metrics, width: number): Block {
  const inner = width - 2 * PADDING;
  const drawn = executionsWithin(row, metrics, inner);
  const { height, items } = padded(
    stack([...wordsAbove(row, inner, FONT), drawn], 2, 'centre'),
    PADDING,
  );
  const frame = box({ x: width / 2, y: height / 2 }, width, height, 0, 'link');
  const gap = 1.5 * metrics.row - 9;
  const funnel = (drawn.opened ?? []).map((x, side) =>
    line(
      { x: x + (width - drawn.width) / 2, y: height },
      { x: side * width, y: height + gap },
      'process',
      'lit',
    ),
  );
  return {
    width,
    height: height + (drawn.opened ? gap : 0),
    items: [frame, ...items, ...funnel],
  };
}

/** The heading, with the number of failures at the right, and the explanation. */
function wordsAbove(row: LevelRow, width: number, font: number): readonly Block[] {
  const heading = paragraph(row.heading, width - measure(row.cost, font), font + 1, 'name')[0]!;
  const corner = { x: width, y: (LEADING * (font + 1)) / 2 };
  const items = [...heading.items, text(corner, 'end', row.cost, font, 'name', 'changed')];
  return [{ ...heading, width, items }, ...paragraph(row.explanation, width, font - 1, 'caption')];
}

/** Widens the rounds until the row fills the width. */
function executionsWithin(row: LevelRow, metrics: Metrics, width: number): Executions {
  const rounds = row.cells.length * Math.max(1, row.cells[0]!.diagram.columns.length);
  const spare = (width - executions(row, metrics, MIN_ROUND).width) / rounds;
  return executions(row, metrics, Math.min(MAX_ROUND, MIN_ROUND + spare));
}

/** A row's diagrams. `opened` has the left and right edges of the two around the opened ≈. */
interface Executions extends Block {
  readonly opened: readonly [number, number] | undefined;
}

/** Each name is above its diagram, and each step is described below its relation symbol. */
function executions({ cells }: LevelRow, metrics: Metrics, round: number): Executions {
  const slot = slotWidth(cells, 'compact') + 2;
  const sized = { ...metrics, roundMin: round, roundMax: round };
  const items: Item[] = [];
  const panels = cells.map(({ diagram }, i) => {
    const labels = diagram.labels && i === 0;
    return layOut({ ...diagram, labels }, sized, Number.POSITIVE_INFINITY)[0]!;
  });
  const bottom = Math.max(
    ...panels.map((it, i) => it.height + (cells[i]!.name && i > 0 ? FONT : 0)),
  );
  let [x, previous, height] = [0, 0, 0];
  let opened: Executions['opened'];
  for (const [i, { name, relation, step, isOpened }] of cells.entries()) {
    const panel = panels[i]!;
    const top = bottom - panel.height;
    const words = step ? lines(step, panel.width + slot, SMALL) : [];
    const centre = (k: number) => ({ x: x + slot / 2, y: bottom + (k + 0.5) * LEADING * SMALL });
    items.push(...words.map((it, k) => text(centre(k), 'middle', it, SMALL, 'note')));
    if (relation) {
      // Without a frame, the witness would pass for the name of the line next to it.
      const middle = { x: x + slot / 2 - 1, y: top + panel.height / 2 };
      if (relation.kind === 'similar') items.push(box(middle, slot - 4, 2 * FONT, 5, 'link'));
      items.push(
        group(relationBlock(relation, 'compact', slot, panel.height).items, { x, y: top }),
      );
      x += slot;
    }
    items.push(group(panel.items, { x, y: top }));
    const corner = { x, y: FONT / 2 };
    if (name) items.push(text(corner, 'start', name, SMALL + 1, 'name'));
    if (isOpened) opened = [previous, x + panel.width];
    height = Math.max(height, bottom + words.length * LEADING * SMALL);
    [previous, x] = [x, x + panel.width];
  }
  if (opened) {
    const [left, right] = opened;
    items.unshift(
      box({ x: (left + right) / 2, y: bottom / 2 }, right - left + 2, bottom, 2, 'witness'),
    );
  }
  return { width: x, height, items, opened };
}

/** Left-aligned text, or nothing. */
function paragraph(
  content: string | undefined,
  width: number,
  size: number,
  role: TextRole,
): readonly Block[] {
  if (!content) return [];
  const items = lines(content, width, size).map((it, i) =>
    text({ x: 0, y: (i + 0.5) * LEADING * size }, 'start', it, size, role),
  );
  return [{ width, height: items.length * LEADING * size, items }];
}
