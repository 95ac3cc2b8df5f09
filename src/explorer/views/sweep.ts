import type { Diagram } from '../../draw/diagram.js';
import type { Spot } from '../../draw/grid.js';

type Line = NonNullable<Diagram['cut']>;

/**
 * The recovery line on its way from where it is in one diagram of a run to where it is in another;
 * `share` grows from 0 to 1. Without a line everything is kept, and it is at the end.
 */
export function sweepingLine(from: Diagram, to: Diagram, share: number): Line {
  const last = to.columns.length - 1;
  const columnOf = (place: Line[number] | undefined): number => {
    if (place === undefined || place === 'after') return last;
    return place === 'before' ? -1 : place.column;
  };
  return to.rows.map((_, row): Spot => {
    const [start, end] = [columnOf(from.cut?.[row]), columnOf(to.cut?.[row])];
    return { row, column: start + (end - start) * share, side: 'right' };
  });
}

/** Whether a step undoes events that the step before it keeps: a domino falls. */
export function isFall(before: readonly number[] | undefined, kept: readonly number[]): boolean {
  return before !== undefined && kept.some((count, p) => count < before[p]!);
}
