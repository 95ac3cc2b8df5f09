import type { Column } from './grid.js';

/** The label of the time axis in a figure without words. */
export const ROUND_SYMBOL = 'r';

/** Returns the heading of a round, such as `round 2`, or `r=2` without words. */
export function roundLabel(round: number | string, word = 'round'): string {
  return word === ROUND_SYMBOL ? `${word}=${round}` : `${word} ${round}`;
}

/** Returns a round's number, or the formula that stands for it in a figure for any f. */
export function roundName({ round, name }: Extract<Column, { kind: 'round' }>): string {
  return name === undefined ? `${round}` : `$${name}$`;
}
