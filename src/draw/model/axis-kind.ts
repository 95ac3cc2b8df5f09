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
