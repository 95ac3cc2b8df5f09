/** Returns the most similar word, or undefined if none is close enough. */
export function closest(typed: string, words: Iterable<string>): string | undefined {
  let [best, least]: [string | undefined, number] = [undefined, 1 + Math.ceil(typed.length / 4)];
  for (const word of words) {
    const distance = editDistance(typed, word);
    if (distance < least) [best, least] = [word, distance];
  }
  return best;
}

/** Computes the edit distance, in which swapping two neighbours is one edit. */
export function editDistance(typed: string, other: string): number {
  const one = typed.slice(0, 100);
  let [before, row] = [[0], Array.from({ length: other.length + 1 }, (_, i) => i)];
  for (let k = 0; k < one.length; k++) {
    const next = [row[0]! + 1];
    for (let i = 1; i < row.length; i++) {
      const replaced = row[i - 1]! + (one[k] === other[i - 1] ? 0 : 1);
      const isSwap = k > 0 && i > 1 && one[k] === other[i - 2] && one[k - 1] === other[i - 1];
      const swapped = isSwap ? before[i - 2]! + 1 : replaced;
      next.push(Math.min(swapped, replaced, row[i]! + 1, next[i - 1]! + 1));
    }
    [before, row] = [row, next];
  }
  return row.at(-1)!;
}
