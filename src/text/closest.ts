/** The word that was probably meant, if one differs by few letters. */
export function closest(meant: string, words: Iterable<string>): string | undefined {
  let [best, least]: [string | undefined, number] = [undefined, 1 + Math.ceil(meant.length / 4)];
  for (const word of words) {
    const distance = lettersBetween(meant, word);
    if (distance < least) [best, least] = [word, distance];
  }
  return best;
}

/** How many letters must be added, left out or replaced: row by row, after Wagner and Fischer. */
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
