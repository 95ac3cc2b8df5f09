import { grouped } from '../../support/text/count.js';

/** A chain with more links than this is folded, unless a part of it is selected. */
export const MAX_STRIP_LINKS = 63n;

/**
 * Chooses the executions that a row of `size` steps draws, in a figure or in the explorer. The
 * steps between two of them are joined into one ≈. Step i leads from execution i to i+1.
 * @param kept the steps that must stay on their own
 * @param signs the first steps also stay on their own until the row has this many signs
 */
export function rowCuts(size: number, kept: readonly number[], signs = 4): readonly number[] {
  const cuts = new Set([0, size, ...kept.flatMap((i) => [i, i + 1])]);
  for (let i = 1; i < size && cuts.size <= signs; i++) cuts.add(i);
  return [...cuts].sort((a, b) => a - b);
}

/** The words of a ≈ that joins several steps. */
export function moreSteps(count: number): string {
  return `${grouped(count)} more steps`;
}
