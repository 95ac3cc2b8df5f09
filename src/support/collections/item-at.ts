/**
 * Returns an item that the caller knows to exist. A negative index counts from the end.
 * @throws RangeError if there is no such item, which is a bug
 */
export function itemAt<T>(items: readonly T[], index: number): T {
  const item = items.at(index);
  if (item === undefined) {
    throw new RangeError(`a list of ${items.length} has no item ${index}`);
  }
  return item;
}
