import type { Diagram } from './diagram.js';

/**
 * What a diagram's columns stand for: rounds, the narrow rounds of a table's cell, the causal steps
 * of a run without rounds, or single events in order of time.
 */
export type AxisKind = 'rounds' | 'cell' | 'causal' | 'timed';

export function axisKindOf({ columns, isTimed, isCell }: Diagram): AxisKind {
  if (isTimed) {
    return 'timed';
  }
  if (columns[0]?.kind === 'event') {
    return 'causal';
  }
  return isCell ? 'cell' : 'rounds';
}

const HAS_ROUNDS: Readonly<Record<AxisKind, boolean>> = {
  rounds: true,
  cell: true,
  causal: false,
  timed: false,
};

/** Whether a diagram's columns are rounds, and not events. */
export function hasRounds(diagram: Diagram): boolean {
  return HAS_ROUNDS[axisKindOf(diagram)];
}

/** Whether a diagram has any rounds whose numbers can be shown above it. */
export function hasRoundNumbers(diagram: Diagram): boolean {
  return diagram.labels && hasRounds(diagram) && diagram.columns.length > 0;
}
