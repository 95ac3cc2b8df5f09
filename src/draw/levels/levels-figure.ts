import { padded, stack } from '../layout/arrange.js';
import type { Block, Figure } from '../layout/figure.js';
import { box, line } from '../layout/items.js';
import { METRICS } from '../layout/metrics.js';
import {
  executionsWithin,
  figureOf,
  type LevelStyle,
  legendFor,
  minWidth,
  paragraph,
  wordsAbove,
} from './level-blocks.js';
import type { LevelRow, ProofLevels } from './proof-levels.js';

/** The width of the text on an A4 page with margins of 2 cm. */
const WIDTH = 640;

/** The part of such a page's height that is left for the diagrams. */
const DIAGRAMS_HEIGHT = 360;

/** Just over 7 points. */
const FONT = 9.4;

const [PADDING, MARGIN] = [3, 2];

/** Smaller than `compact`, so that seven rows fit on a page. */
const PAGE: LevelStyle = {
  metrics: {
    ...METRICS.compact,
    font: FONT,
    small: FONT,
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
  round: [16, 56],
};

/** All rows in frames, with lines from each opened ≈ to the frame that opens it. */
export function levelsFigure(levels: ProofLevels, limit = WIDTH, legend = true): Figure {
  const { rows, lead, caption, messagesNote } = levels;
  const needed = Math.max(...rows.map((it) => minWidth(it.cells, PAGE))) + 2 * PADDING;
  const width = Math.max(limit - 2 * MARGIN, needed);
  const cells = rows.flatMap((it) => it.cells);
  const share = DIAGRAMS_HEIGHT / (rows.length * cells[0]!.diagram.rows.length);
  const row = Math.max(PAGE.metrics.row, Math.min(METRICS.compact.row, share));
  const style = { ...PAGE, metrics: { ...PAGE.metrics, row } };
  const frames = rows.map((it) => framedRow(it, style, width));
  const blocks = [
    ...paragraph(lead, width, FONT, 'caption'),
    stack(frames, 0, 'left'),
    ...(legend ? [legendFor(cells, messagesNote, width, FONT)] : []),
    ...paragraph(caption, width, FONT, 'caption'),
  ];
  return figureOf(levels, padded(stack(blocks, PADDING, 'centre'), MARGIN), 0.5);
}

function framedRow(row: LevelRow, style: LevelStyle, width: number): Block {
  const inner = width - 2 * PADDING;
  const drawn = executionsWithin(row.cells, style, inner);
  const { height, items } = padded(
    stack([...wordsAbove(row, inner, FONT), drawn], 1, 'centre'),
    PADDING,
  );
  const frame = box({ x: width / 2, y: height / 2 }, width, height, 0, 'link');
  const gap = 1.5 * style.metrics.row - 11.5;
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
