/** A bit set of processes: process p is bit p % 32 of word p / 32. */
export type ProcessSet = Int32Array;

/** An empty set that can hold p0 … p(n−1). */
export function emptySet(n: number): ProcessSet {
  return new Int32Array((n + 31) >>> 5);
}

export function has(set: ProcessSet, p: number): boolean {
  return (set[p >>> 5]! & (1 << p)) !== 0;
}

/** Adds `p` to the set that starts at word `start`. Returns false if it was already there. */
export function insert(set: ProcessSet, p: number, start = 0): boolean {
  const word = start + (p >>> 5);
  const before = set[word]!;
  set[word] = before | (1 << p);
  return (before & (1 << p)) === 0;
}

export function remove(set: ProcessSet, p: number): void {
  set[p >>> 5] = set[p >>> 5]! & ~(1 << p);
}

/** The lowest-numbered process in `word`, which is word `w` of a set and must not be 0. */
export function lowest(word: number, w: number): number {
  return (w << 5) + 31 - Math.clz32(word & -word);
}

/** The number of processes in the set. */
export function sizeOf(set: ProcessSet): number {
  let size = 0;
  for (const word of set) for (let rest = word; rest !== 0; rest &= rest - 1) size++;
  return size;
}
