/** Returns the most similar word, or undefined if none is close enough. */
export function closest(meant: string, words: Iterable<string>): string | undefined {
  let [best, least]: [string | undefined, number] = [undefined, 1 + Math.ceil(meant.length / 4)];
  for (const word of words) {
    const distance = lettersBetween(meant, word);
    if (distance < least) [best, least] = [word, distance];
  }
  return best;
}

/** Computes the edit distance with the Wagner–Fischer algorithm. */
function lettersBetween(one: string, other: string): number {
  let row = Array.from({ length: other.length + 1 }, (_, i) => i);
  for (const letter of one.slice(0, 100)) {
    const next = [row[0]! + 1];
    for (let i = 1; i < row.length; i++) {
      const replaced = row[i - 1]! + (letter === other[i - 1] ? 0 : 1);
      next.push(Math.min(replaced, row[i]! + 1, next[i - 1]! + 1));
    }
    row = next;
  }
  return row.at(-1)!;
}
