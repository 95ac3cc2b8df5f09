import type { Diagram } from './diagram.js';
import { Geometry } from './geometry.js';
import type { Metrics } from './metrics.js';

/** The space that a diagram may take, in units. */
export interface Room {
  readonly width: number;
  readonly height: number;
}

/** The least and the greatest height of a row, and width of a round or an event. */
export type StretchLimits = Readonly<Record<'row' | 'column', readonly [number, number]>>;

/** The metrics with which a diagram fills a room, as far as the limits allow. */
export function stretched(
  diagram: Diagram,
  base: Metrics,
  room: Room,
  limits: StretchLimits,
): Metrics {
  const { rows, columns } = diagram;
  const { margin, isHeaded } = new Geometry(diagram, base);
  const gaps = columns.filter(({ kind }) => kind === 'gap').length;
  const width = (room.width - margin - gaps * base.gap) / Math.max(1, columns.length - gaps);
  const height = room.height - (isHeaded ? base.header : base.edge) - base.edge;
  // Above the first line and below the last one, high rows need less than half their height.
  const high = (height - 4 * base.small) / Math.max(1, rows.length - 1);
  const row = within(Math.max(height / rows.length, high), limits.row);
  const column = within(width, limits.column);
  return {
    ...base,
    row,
    crowdedRow: row,
    flat: 1,
    roundMin: column,
    roundMax: column,
    event: column,
    font: within(0.6 * row, [base.small, base.font]),
    pill: Math.min(base.pill, 0.42 * row),
  };
}

function within(value: number, [least, most]: readonly [number, number]): number {
  return Math.min(most, Math.max(least, value));
}
