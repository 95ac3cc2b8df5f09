import { padded, space, stack } from '../layout/arrange.js';
import type { Block, Figure } from '../layout/figure.js';
import { box, line } from '../layout/items.js';
import { METRICS } from '../layout/metrics.js';
import { asRows } from '../layout/pages.js';
import { figureOf, legendFor, paragraph, wordsAbove } from './level-blocks.js';
import { executionsWithin, type LevelStyle, minWidth, partsWithin } from './level-row.js';
import type { LevelCell, LevelRow, ProofLevels } from './proof-levels.js';

/** The width of the text on an A4 page with margins of 2 cm. */
const WIDTH = 640;

/** The part of such a page's height that is left for the diagrams. */
const DIAGRAMS_HEIGHT = 360;

const FONT = METRICS.compact.small;
const MARGIN = 2;

/** The usual distance between two processes, and the maximum number of levels on a page. */
const [ROW, MAX_ROWS_PER_PAGE] = [17, 7];

/** The space in and between frames. It is tight only if that keeps a deep proof on one page. */
const [AIR, TIGHT_AIR] = [6, 3];

/** Smaller than `compact`, so that seven rows fit on a page. */
const PAGE: LevelStyle = {
  metrics: {
    ...METRICS.compact,
    font: FONT,
    row: 11,
    crowdedRow: 11,
    pill: 5.1,
    header: 11,
    edge: 1,
    pad: 3,
    dot: 1,
    cross: 2.8,
  },
  signs: 'compact',
  round: [18, 56],
  air: TIGHT_AIR,
};

/** All rows in frames, with lines from each opened ≈ to the frame that opens it. */
export function levelsFigure(levels: ProofLevels, limit = WIDTH, legend = true): Figure {
  const { rows, lead, definitions = [], caption, messagesNote } = levels;
  const cells = rows.flatMap((it) => it.cells);
  const style = styleFor(levels, limit);
  const { air } = style;
  const parts = rows.map((it) => partsWithin(it.cells, style, limit - 2 * (MARGIN + air)));
  const needed = Math.max(...parts.flat().map((it) => minWidth(it, style))) + 2 * air;
  const width = Math.max(limit - 2 * MARGIN, needed);
  const frames = rows.map((it, i) => framedRow(it, parts[i]!, style, width));
  // Below a row that wraps, the lines would seem to open the wrong ≈.
  const wraps = parts.some((it) => it.length > 1);
  const funnels = frames.map(({ funnel }) => (wraps ? { ...funnel, items: [] } : funnel));
  const joined = frames.map((it, i) => stack([funnels[i - 1] ?? space(0), it], 0, 'left'));
  const words = (content: string | undefined) => paragraph(content, width, FONT, 'caption');
  // The legend comes first, because the last row may be on another page.
  const key = legend ? [legendFor(cells, messagesNote, width, FONT)] : [];
  const introduction = [
    ...words(lead),
    ...(definitions.length > 0 ? [stack(definitions.flatMap(words), 2, 'left')] : []),
  ];
  const body = stack([...key, stack(asRows(joined), 0, 'left')], air, 'centre');
  const blocks = [...asRows([...introduction, body]), ...words(caption)];
  return figureOf(levels, padded(stack(blocks, air, 'centre'), MARGIN), 0.5);
}

/** The diagrams share a page's height. A figure that needs several pages anyway has more room. */
function styleFor({ rows }: ProofLevels, width: number): LevelStyle {
  const share = DIAGRAMS_HEIGHT / (rows.length * rows[0]!.cells[0]!.diagram.rows.length);
  const withRow = (row: number): LevelStyle => ({
    ...PAGE,
    metrics: { ...PAGE.metrics, row, crowdedRow: row },
  });
  const roomy: LevelStyle = { ...withRow(ROW), air: AIR, round: [26, 56] };
  if (width < WIDTH || rows.length > MAX_ROWS_PER_PAGE) return roomy;
  const wraps = rows.some((it) => minWidth(it.cells, roomy) > width - 2 * (MARGIN + AIR));
  return share < ROW || wraps ? withRow(Math.max(PAGE.metrics.row, Math.min(ROW, share))) : roomy;
}

/** A row in its frame, and the space below it with the lines to the next frame. */
function framedRow(
  row: LevelRow,
  parts: readonly (readonly LevelCell[])[],
  style: LevelStyle,
  width: number,
): Block & { readonly funnel: Block } {
  const { air } = style;
  const inner = width - 2 * air;
  const drawn = parts.map((it) => executionsWithin(it, style, inner));
  const words = stack(wordsAbove(row, inner, FONT), air / 3, 'left');
  const { height, items } = padded(stack([words, ...drawn], 2 * air - 5, 'centre'), air);
  const frame = box({ x: width / 2, y: height / 2 }, width, height, 0, 'link');
  const part = drawn.find((it) => it.opened);
  const gap = part ? 2.5 * air - 2.5 : air;
  const lines = (part?.opened ?? []).map((x, side) =>
    line({ x: x + (width - part!.width) / 2, y: 0 }, { x: side * width, y: gap }, 'process', 'lit'),
  );
  return { width, height, items: [frame, ...items], funnel: { width, height: gap, items: lines } };
}
