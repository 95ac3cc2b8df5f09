import { type Room, stretched } from '../draw/layout/geometry.js';
import { METRICS, type Metrics } from '../draw/layout/metrics.js';
import type { Diagram } from '../draw/model/diagram.js';

/** How both diagrams of a link are drawn: each `width` pixels wide, and `scale` times larger. */
export interface PairArrangement {
  readonly isBeside: boolean;
  readonly width: number;
  readonly scale: number;
  readonly metrics: Metrics;
}

/** The space between two diagrams for the sign between them, and above each one for its name. */
const [GAP, CAPTION] = [44, 30];

const LIMITS = { row: [19, 64], column: [60, 300] } as const;
const GOOD = { row: 36, column: 135, scale: 1.7 } as const;

/**
 * Beside each other or below each other, whichever makes the diagrams larger. Where the least rows
 * do not fit into the room, the reader scrolls.
 */
export function arrange(shown: Diagram, { width, height }: Room): PairArrangement {
  // There is room for the longest names and for decisions, so nothing jumps from link to link.
  const rows = shown.rows.map((row) => ({ ...row, name: 'p00!?', omits: undefined }));
  const [diagram, base] = [
    { ...shown, rows, marks: [] },
    { ...METRICS.full, tail: 28 },
  ];
  const qualityOf = (room: Room): number => {
    const { row, roundMin } = stretched(diagram, base, room, { ...LIMITS, column: [0, width] });
    return Math.min(GOOD.scale, row / GOOD.row, roundMin / GOOD.column);
  };
  const beside = { width: (width - GAP) / 2, height: height - CAPTION };
  const below = { width: width - 2, height: height / 2 - CAPTION };
  const room = qualityOf(beside) >= qualityOf(below) ? beside : below;
  const scale = Math.max(1, qualityOf(room));
  const inner = { width: room.width / scale, height: room.height / scale };
  const metrics = { ...stretched(diagram, base, inner, LIMITS), tail: 0 };
  return { isBeside: room === beside, width: room.width, scale, metrics };
}
