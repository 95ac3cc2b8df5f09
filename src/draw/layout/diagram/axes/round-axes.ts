import { itemAt } from '../../../../support/collections/item-at.js';
import { hasCrashAtStart } from '../../../model/crash-at-start.js';
import type { Arrow, Diagram } from '../../../model/diagram.js';
import type { Spot } from '../../../model/grid.js';
import { measure } from '../../../model/label.js';
import { passes } from '../crossing.js';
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
    crashOffset: (at) => rounds.crashOffset(at),
    lossBar: ({ column }) => rounds.barBeforeArrowheads(column),
  };
});

/** A table's cell has narrow rounds with few arrows, so it draws losses late. */
export const CELL_AXIS: TimeAxis = axisWithoutBoxes((diagram, metrics, left, rowHeight) => {
  const rounds = new Rounds(diagram, metrics, left, rowHeight);
  const decisions = lastMarks(diagram).filter((mark) => mark.text);
  return {
    edges: rounds.edges,
    overhang: Math.max(0, ...decisions.map((mark) => decisionWidth(diagram, mark, metrics))),
    middleOf: (column) => rounds.middleOf(column),
    crashOffset: (at) => rounds.crashOffset(at),
    lossBar(to) {
      if (hasArrowhead(diagram, to)) {
        return rounds.barBeforeArrowheads(to.column);
      }
      return { x: rounds.messageEnds(to.column).arrival, radius: fullBarRadius(metrics) };
    },
    turnOf(lost) {
      const { from, to } = lost;
      const { departure, arrival } = rounds.messageEnds(to.column);
      const barShare =
        (rounds.barBeforeArrowheads(to.column).x - departure) / (arrival - departure);
      if (!hasArrowhead(diagram, to) || !wouldHideAnother(diagram, lost, 1 / barShare)) {
        return undefined;
      }
      // The more rows it spans, the later it turns, so that its last part stays short.
      const rows = Math.abs(to.row - from.row);
      return barShare * Math.max(0.5, 1 - 1 / rows);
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

  /** Returns how far after the departure of its round's messages a crash is drawn. */
  crashOffset(at: Spot): number {
    if (hasCrashAtStart(this.diagram, at)) {
      return this.#offsetAtStart(at);
    }

    // In a narrow round, the arrows need more than half of it to get clear of the cross.
    const width = this.widthOf(at.column);
    const middle = width / 2 - roundInset(this.metrics);
    return Math.max(middle, Math.min(0.65 * width, 5 * this.metrics.cross));
  }

  /** A cross at the start moves towards its round's edge to stay ahead of the passing arrows. */
  #offsetAtStart(at: Spot): number {
    const { diagram, metrics, rowHeight } = this;
    const { cross } = metrics;
    const { departure, arrival } = this.messageEnds(at.column);
    const bar = this.barBeforeArrowheads(at.column).x;

    // The latest offset at which the cross is clear of each arrow that passes its line.
    const passing = diagram.arrows.filter((arrow) => passes(arrow, at));
    const limits = passing.map(({ from, to, fate }) => {
      const run = (fate === 'lost' ? bar : arrival) - departure;
      const rowsToCross = Math.abs(at.row - from.row) - cross / rowHeight;
      return (run * rowsToCross) / Math.abs(to.row - from.row) - 1.3 * cross;
    });

    const edge = -roundInset(metrics);
    const preferred = edge + Math.min(2.2 * cross, this.widthOf(at.column) / 3);
    const earliest = edge + 0.8 * cross;
    return Math.max(earliest, Math.min(preferred, ...limits));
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

/** Whether a message arrives at a spot, so that a cell's lost messages must stop short of it. */
function hasArrowhead({ arrows }: Diagram, { row, column }: Spot): boolean {
  return arrows.some(
    ({ hidden, fate, to }) =>
      !hidden && fate === 'received' && to.row === row && to.column === column,
  );
}

/**
 * Whether a straight line to an early bar would run along another message from the same sender.
 * The line is steeper than the message's own course by the factor `steepening`.
 */
function wouldHideAnother(diagram: Diagram, { from, to }: Arrow, steepening: number): boolean {
  const aimedRow = from.row + (to.row - from.row) * steepening;
  const siblings = diagram.arrows.filter(
    (arrow) =>
      !arrow.hidden &&
      arrow.from.row === from.row &&
      arrow.to.column === to.column &&
      arrow.to.row !== to.row,
  );
  // Two lines look like one if they diverge by less than about half a row in a whole round.
  const nearby = siblings.filter((arrow) => Math.abs(arrow.to.row - aimedRow) < 0.45);

  // A sibling that runs straight to an early bar is steeper too, and so it is out of the way.
  const keepsCourse = (sibling: Arrow): boolean =>
    sibling.fate !== 'lost' ||
    !hasArrowhead(diagram, sibling.to) ||
    wouldHideAnother(diagram, sibling, steepening);
  return nearby.some(keepsCourse);
}
