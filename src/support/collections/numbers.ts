/** The distinct numbers in increasing order. */
export function sortedDistinct(numbers: Iterable<number>): readonly number[] {
  return [...new Set(numbers)].sort((a, b) => a - b);
}
