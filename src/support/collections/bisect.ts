/** The first integer in [`low`, `high`) that satisfies the monotone `isReached`, or else `high`. */
export function bisect(low: number, high: number, isReached: (i: number) => boolean): number {
  while (low < high) {
    const middle = low + Math.floor((high - low) / 2);
    if (isReached(middle)) high = middle;
    else low = middle + 1;
  }
  return low;
}
