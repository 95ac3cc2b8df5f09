/**
 * Numbers items from 0 in order of first appearance. Items with the same key are considered equal
 * and get the same number.
 */
export class Interner<T> {
  readonly #numbers = new Map<string, number>();
  readonly #items: T[] = [];

  constructor(readonly keyOf: (item: T) => string) {}

  get size(): number {
    return this.#items.length;
  }

  numberOf(item: T): number {
    const key = this.keyOf(item);
    const known = this.#numbers.get(key);
    if (known !== undefined) return known;
    this.#numbers.set(key, this.#items.length);
    return this.#items.push(item) - 1;
  }

  /** @throws RangeError if no item has this number */
  item(number: number): T {
    const item = this.#items[number];
    if (item === undefined) throw new RangeError(`nothing has the number ${number}`);
    return item;
  }
}
