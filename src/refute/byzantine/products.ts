import { doubled, Rows, Sequences } from '../../collections/rows.js';

/**
 * A set of configurations in which the correct processes vary independently. Cell p identifies the
 * set of p's standings, or is `BYZANTINE`. The last cell is the tally.
 */
export type StateProduct = Int32Array;

/** Stands for a Byzantine process's state or message, since neither is tracked. */
export const BYZANTINE = -1;

/** Numbers sets of standings, so that equal sets get the same number. */
export class StandingSets {
  readonly #sets = new Sequences();
  readonly #members: (readonly number[])[] = [];
  /** A reusable buffer, since allocating typed arrays is slow. */
  #cells = new Int32Array(64);

  numberOf(standings: Iterable<number>): number {
    const sorted = [...standings].sort((a, b) => a - b).filter((it, i, all) => it !== all[i + 1]);
    while (sorted.length > this.#cells.length) this.#cells = doubled(this.#cells);
    for (let i = 0; i < sorted.length; i++) this.#cells[i] = sorted[i]!;
    const set = this.#sets.intern(this.#cells, 0, sorted.length);
    this.#members[set] ??= sorted;
    return set;
  }

  members(set: number): readonly number[] {
    return this.#members[set]!;
  }

  /** The same configurations, with products joined if they differ only at process `p`. */
  joinedAt(products: readonly StateProduct[], p: number): readonly StateProduct[] {
    if (products.length < 2) return products;
    const keys = new Rows(products[0]!.length);
    const key = new Int32Array(keys.width);
    const alike: StateProduct[][] = [];
    for (const product of products) {
      key.set(product);
      key[p] = 0;
      const index = keys.intern(key);
      alike[index] ??= [];
      alike[index].push(product);
    }
    return alike.map((all) =>
      all.length === 1
        ? all[0]!
        : all[0]!.with(p, this.numberOf(all.flatMap((it) => this.members(it[p]!)))),
    );
  }
}

/** Every way to pick one item from each list. The array that it yields is reused. */
export function* combinations<T>(lists: readonly (readonly T[])[]): Generator<readonly T[]> {
  const indexes = lists.map(() => 0);
  const picked = lists.map((list) => list[0]!);
  for (;;) {
    yield picked;
    let i = lists.length - 1;
    for (; i >= 0 && indexes[i] === lists[i]!.length - 1; i--) {
      indexes[i] = 0;
      picked[i] = lists[i]![0]!;
    }
    if (i < 0) return;
    picked[i] = lists[i]![++indexes[i]!]!;
  }
}
