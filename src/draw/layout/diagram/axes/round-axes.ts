import { itemAt } from '../../../../support/collections/item-at.js';
import type { Arrow, Diagram } from '../../../model/diagram.js';
import type { Spot } from '../../../model/grid.js';
import { measure } from '../../../model/label.js';
import type { Metrics } from '../metrics.js';
import { barPlace } from './loss-bar.js';
import { decisionWidth, fullBarRadius, lastMarks, textOverhang } from './mark-widths.js';
import { axisWithoutBoxes, type LossBar, type TimeAxis } from './time-axis.js';

/** All rounds are equally wide. Their messages leave at the left edge and arrive at the right. */
export const ROUND_AXIS: TimeAxis = axisWithoutBoxes((diagram, metrics, left, rowHeight) => {
  const rounds = new Rounds(diagram, metrics, left, rowHeight);
  return {
    edges: rounds.edges,
    overhang: textOverhang(diagram, metrics),
    middleOf: (column) => rounds.middleOf(column),
    // A process crashes just after it sends its last messages.
    crashOffset: ({ column }) => metrics.pad + rounds.widthOf(column) / 10,
    lossBar: ({ column }) => rounds.barBeforeArrowheads(column),
  };
});

/** A table's cell has narrow rounds with few arrows, so it draws crashes and losses late. */
export const CELL_AXIS: TimeAxis = axisWithoutBoxes((diagram, metrics, left, rowHeight) => {
  const rounds = new Rounds(diagram, metrics, left, rowHeight);
  const decisions = lastMarks(diagram).filter((mark) => mark.text);
  return {
    edges: rounds.edges,
    overhang: Math.max(0, ...decisions.map((mark) => decisionWidth(diagram, mark, metrics))),
    middleOf: (column) => rounds.middleOf(column),
    crashOffset({ column }) {
      // The cross is 3.5 radii before the end of its round, but never in the first 65% of it.
      const width = rounds.widthOf(column);
      return Math.max(0.65 * width, width - 3.5 * metrics.cross);
    },
    lossBar(to) {
      const { departure, arrival } = rounds.messageEnds(to.column);
      const early = rounds.barBeforeArrowheads(to.column);
      const late = { x: arrival, radius: fullBarRadius(metrics) };
      const steepening = (arrival - departure) / (early.x - departure);
      return needsEarlyBar(diagram, to, steepening) ? early : late;
    },
  };
});

/** Returns how far inside the edges of a round its messages leave and arrive. */
export function roundInset({ dot }: Metrics): number {
  return 2 * dot;
}

/** The columns of both axes: rounds, and gaps for the rounds that are left out. */
class Rounds {
  readonly edges: number[];

  constructor(
    readonly diagram: Diagram,
    readonly metrics: Metrics,
    left: number,
    readonly rowHeight: number,
  ) {
    const roundWidth = roundWidthOf(diagram, metrics, rowHeight);
    this.edges = [left];
    for (const { kind } of diagram.columns) {
      this.edges.push(itemAt(this.edges, -1) + (kind === 'gap' ? metrics.gap : roundWidth));
    }
  }

  /** Returns a column's width, which is 0 in a diagram without rounds. */
  widthOf(column: number): number {
    const left = itemAt(this.edges, column);
    return (this.edges[column + 1] ?? left) - left;
  }

  middleOf(column: number): number {
    return itemAt(this.edges, column) + this.widthOf(column) / 2;
  }

  /** Returns the x coordinates at which a round's messages leave and arrive. */
  messageEnds(column: number): { departure: number; arrival: number } {
    return {
      departure: itemAt(this.edges, column) + roundInset(this.metrics),
      arrival: itemAt(this.edges, column + 1) - roundInset(this.metrics),
    };
  }

  /** Returns a bar in a gap between the arrows. It covers at most 62% of the way to the nearest. */
  barBeforeArrowheads(column: number): LossBar {
    const { diagram, metrics, rowHeight } = this;
    const { departure, arrival } = this.messageEnds(column);
    const { offset, clearance } = barPlace(diagram.rows.length, rowHeight, arrival - departure);
    return { x: arrival - offset, radius: Math.min(fullBarRadius(metrics), 0.62 * clearance) };
  }
}

function roundWidthOf({ rows, arrows }: Diagram, metrics: Metrics, rowHeight: number): number {
  const { roundSlope, roundMin, roundMax, labelFont: font } = metrics;
  const widestLabel = arrows.reduce(
    (max, { label = '' }) => Math.max(max, measure(label, font)),
    0,
  );

  const forSlope = roundSlope * (rows.length - 1) * rowHeight;
  // Arrows that cross need room for their labels on both sides of the crossing.
  const forLabels = 7 * widestLabel;
  return Math.min(roundMax, Math.max(roundMin, forSlope, forLabels));
}

/**
 * Whether a cell's lost messages must stop short of a spot, to avoid an arrowhead there. That makes
 * them steeper by the factor `steepening`, so they go all the way if one would then hide another.
 */
function needsEarlyBar({ arrows }: Diagram, to: Spot, steepening: number): boolean {
  const inRound = arrows.filter((arrow) => !arrow.hidden && arrow.to.column === to.column);
  const incoming = inRound.filter((arrow) => arrow.to.row === to.row);
  const passing = inRound.filter((arrow) => arrow.to.row !== to.row);

  const wouldHideAnother = ({ from }: Arrow): boolean => {
    const aimedRow = from.row + (to.row - from.row) * steepening;
    const siblings = passing.filter((arrow) => arrow.from.row === from.row);
    // Two lines look like one if they diverge by less than about half a row in a whole round.
    return siblings.some((arrow) => Math.abs(arrow.to.row - aimedRow) < 0.45);
  };

  const hasArrowhead = incoming.some(({ fate }) => fate === 'received');
  const lost = incoming.filter(({ fate }) => fate === 'lost');
  return hasArrowhead && !lost.some(wouldHideAnother);
}
