import { groupBy } from '../../../../support/collections/groups.js';
import { itemAt } from '../../../../support/collections/item-at.js';
import type { Arrow, Diagram } from '../../../model/diagram.js';
import { FIXED_HEIGHT, type Metrics } from '../metrics.js';
import { boxSize } from '../step-box.js';
import { bendsOf } from './detour.js';
import { fullBarRadius } from './mark-widths.js';
import type { PlacedColumns, TimeAxis } from './time-axis.js';

/** A column is a single event or loss, in order of time. A step that has a text is a box. */
export const TIMED_AXIS: TimeAxis = {
  placeColumns: placeEvents,
  canNarrow: false,
  hasBoxes: true,
  boxHeight,
  minRowHeight: (diagram, metrics) => boxHeight(diagram, metrics) + 2 * metrics.discRadius,
  bends: bendsOf,
  breakCosts,
  cutSegment,
  withRoomForLetters,
};

/** Places the columns, each of which starts with room for its event's box or other mark. */
function placeEvents(diagram: Diagram, metrics: Metrics, left: number): PlacedColumns {
  const eventWidth = metrics.discRadius;
  const markWidths = new Map<number, number>();
  for (const mark of diagram.marks) {
    const width = mark.text === undefined ? metrics.pad / 2 : boxSize(mark, metrics).width;
    markWidths.set(mark.at.column, width);
  }
  const markRoom = (column: number) => markWidths.get(column) ?? 0;

  const edges = [left];
  for (const column of diagram.columns.keys()) {
    edges.push(itemAt(edges, -1) + markRoom(column) + eventWidth);
  }
  const middleOf = (column: number) => itemAt(edges, column) + markRoom(column) + eventWidth / 2;

  return {
    edges,
    overhang: 0,
    middleOf,
    crashOffset: ({ column }) => -markRoom(column) / 2,
    lossBar: ({ column }) => ({ x: middleOf(column), radius: fullBarRadius(metrics) }),
  };
}

function boxHeight({ marks }: Diagram, metrics: Metrics): number {
  const boxes = marks.filter((mark) => mark.text !== undefined);
  return Math.max(0, ...boxes.map((mark) => boxSize(mark, metrics).height));
}

/** Adds a penalty for separating a step from the message that causes it. */
function breakCosts({ marks, columns }: Diagram, inTransit: readonly number[]): readonly number[] {
  const stepColumns = new Set(marks.map(({ at }) => at.column));
  return inTransit.map((count, column) => count + (stepColumns.has(column) ? columns.length : 0));
}

/** Returns the last segment, because a message in transit is always next to its receiver's row. */
function cutSegment(arrow: Arrow): Arrow {
  const { from, to } = arrow;
  return { ...arrow, from: { ...from, row: to.row - Math.sign(to.row - from.row) } };
}

function withRoomForLetters(panel: Diagram, metrics: Metrics): Metrics {
  if (metrics.rowGrowth === FIXED_HEIGHT) {
    return metrics;
  }

  // Letters pile up if they are at the same edge, and between the same two rows.
  const cutEnds = panel.arrows.flatMap((arrow) => (arrow.cut ? arrow[arrow.cut] : []));
  const piles = groupBy(cutEnds, ({ side, row }) => `${side} ${Math.floor(row)}`);
  const highestPile = Math.max(0, ...[...piles.values()].map((pile) => pile.length));

  const letterHeight = 1.2 * metrics.labelFont;
  const needed = boxHeight(panel, metrics) + letterHeight * (highestPile + 1);
  const row = Math.max(metrics.row, needed);
  return { ...metrics, row, crowdedRow: row };
}
