/** Returns the first defined result of `find`, and visits no item after that. */
export function firstFound<T, R>(
  items: Iterable<T>,
  find: (item: T, index: number) => R | undefined,
): R | undefined {
  let index = 0;
  for (const item of items) {
    const found = find(item, index++);
    if (found !== undefined) return found;
  }
  return undefined;
}
