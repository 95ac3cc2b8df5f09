import { flow, padded, space, stack } from '../layout/arrange.js';
import type { Block, Figure } from '../layout/figure.js';
import type { Room } from '../layout/geometry.js';
import { METRICS } from '../layout/metrics.js';
import { figureOf, legendFor, paragraph, wordsAbove } from './level-blocks.js';
import { executionsWithin, type LevelStyle, partsWithin } from './level-row.js';
import type { LevelRow, ProofLevels } from './proof-levels.js';

/** 8.25 points, and the size of a text that has an overlay to itself. */
const [FONT, LARGE_FONT] = [11, 16];

const [GAP, MARGIN] = [4, 2];
const [MIN_ROW, MAX_ROW] = [14, 48];

const SLIDE: LevelStyle = {
  metrics: {
    ...METRICS.compact,
    font: FONT,
    small: FONT,
    row: MIN_ROW,
    crowdedRow: MIN_ROW,
    header: 14,
    edge: 1,
    pad: 4,
    cross: 3.6,
  },
  signs: 'full',
  round: [32, 110],
  air: 3,
};

/**
 * Each level on as many overlays as its executions need, because the text keeps its size. The lead
 * comes before them, and the caption after them.
 */
export function levelSlides(levels: ProofLevels, room: Room, legend = true): readonly Figure[] {
  const width = room.width - 2 * MARGIN;
  const height = room.height - 2 * MARGIN;
  const overlays = levels.rows.flatMap((row) => {
    const below = legend ? [legendFor(row.cells, levels.messagesNote, width, FONT)] : [];
    const parts = partsWithin(row.cells, SLIDE, width);
    return parts.map((cells, i) => {
      const heading = parts.length > 1 ? `${row.heading} (${i + 1}/${parts.length})` : row.heading;
      return overlay({ ...row, heading, cells }, below, { width, height });
    });
  });
  const alone = (words: string | undefined): readonly Block[] =>
    paragraph(words, width, LARGE_FONT, 'caption').map((it) =>
      stack([space(width), it], Math.max(0, height - it.height) / 2, 'left'),
    );
  const defined = (levels.definitions ?? []).flatMap((it) => paragraph(it, width, FONT, 'caption'));
  const names = flow(
    defined.map((it) => ({ width: it.height, it })),
    height,
    GAP,
  ).map((page) =>
    stack(
      page.map(({ it }) => it),
      GAP,
      'left',
    ),
  );
  return [...alone(levels.lead), ...names, ...overlays, ...alone(levels.caption)].map((block) =>
    figureOf(levels, padded(block, MARGIN), 0.75),
  );
}

/** The diagrams take all the height that the words leave. */
function overlay(row: LevelRow, below: readonly Block[], { width, height }: Room): Block {
  const withRowHeight = (rowHeight: number): Block => {
    const metrics = { ...SLIDE.metrics, row: rowHeight, crowdedRow: rowHeight };
    const drawn = executionsWithin(row.cells, { ...SLIDE, metrics }, width);
    return stack([...wordsAbove(row, width, FONT), drawn, ...below], GAP, 'centre');
  };
  const spare = Math.max(0, height - withRowHeight(MIN_ROW).height);
  return withRowHeight(Math.min(MAX_ROW, MIN_ROW + spare / row.cells[0]!.diagram.rows.length));
}
