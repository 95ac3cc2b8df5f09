/** The label of the time axis in a figure without words. */
export const ROUND_SYMBOL = 'r';

/** Returns the heading of a round, such as `round 2`, or `r=2` without words. */
export function roundLabel(round: number, word = 'round'): string {
  return word === ROUND_SYMBOL ? `${word}=${round}` : `${word} ${round}`;
}
