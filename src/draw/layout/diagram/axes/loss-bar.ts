/*
 * A lost message ends at a bar across its receiver's line, in a gap between the other arrows.
 *
 * At k/q of a round from its end, an arrow that spans d rows is dk/q rows from its receiver. If k
 * and q are coprime and there are at most q rows, every arrow is at least 1/q of a row from a line.
 */

export interface BarPlace {
  /** The distance from the bar to the point at which the round's messages arrive. */
  readonly offset: number;
  /** The distance from the line to the nearest arrow, or infinity if arrows may cross the bar. */
  readonly clearance: number;
}

/** With more rows, no gap is wide enough, but the other arrows are faint. */
const MAX_ROWS_WITH_GAPS = 7;

/** The share of a round that lies after the bars of such a diagram. */
const SHARE_WITHOUT_GAPS = 0.22;

/** The thickest arrowhead misses a bar with at least this offset, or at least this clearance. */
const HEAD: BarPlace = { offset: 13, clearance: 4.2 };

/** The last gap of a round whose arrows span `width`, or an earlier one if a head could fill it. */
export function barPlace(rows: number, rowHeight: number, width: number): BarPlace {
  const hasGaps = rows <= MAX_ROWS_WITH_GAPS;
  const lastGap = hasGaps ? 1 / Math.max(4, rows) : SHARE_WITHOUT_GAPS;
  const isClear = isClearOfHeads(lastGap * width, rowHeight, width);
  // The earlier gap has k = 2, so q must be odd. Four rows keep their last gap, which is wider.
  const [k, step] = isClear || rows <= 4 ? [1, lastGap] : [2, 1 / (rows <= 5 ? 5 : 7)];
  return {
    offset: k * step * width,
    clearance: hasGaps ? step * rowHeight : Number.POSITIVE_INFINITY,
  };
}

/** Whether a bar with this offset misses the arrowheads, in a round whose arrows span `width`. */
export function isClearOfHeads(offset: number, rowHeight: number, width: number): boolean {
  return offset >= HEAD.offset || (offset / width) * rowHeight >= HEAD.clearance;
}
