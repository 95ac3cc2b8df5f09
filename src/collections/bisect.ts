/** The first number from `low` below `high` for which `isReached` holds from then on, or `high`. */
export function bisect(low: number, high: number, isReached: (i: number) => boolean): number {
  while (low < high) {
    const middle = low + Math.floor((high - low) / 2);
    if (isReached(middle)) high = middle;
    else low = middle + 1;
  }
  return low;
}
