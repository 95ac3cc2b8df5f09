import type { MemberSets } from './members.js';

/** These bound the time and the memory. Overlooking a container only leaves a redundant product. */
const MAX_COMPARISONS = 500;
const MAX_ENTRIES = 1 << 21;
const KEY_BITS = 17;

/** An index of products, which finds those whose sets include all the sets of another product. */
export class Containers {
  /** For each hash of a process and a member, the products that have that member there. */
  readonly #holders = new Map<number, number[]>();
  /** A Bloom filter for each cell, so that most comparisons need not read the sets. */
  readonly #filters: Int32Array;
  #entries = 0;

  /** @param cells holds each product's n sets in a row. A product is named by its first cell */
  constructor(
    readonly n: number,
    readonly cells: Int32Array,
    readonly sets: MemberSets,
  ) {
    this.#filters = new Int32Array(cells.length);
  }

  /** Adds a product and returns true, unless it lies within an earlier one that `canReplace` it. */
  addIfNew(product: number, canReplace: (container: number) => boolean): boolean {
    const lists = this.#scan(product);
    // A container has every member, so it is enough to try those that have the rarest.
    const candidates = lists.reduce((a, b) => (b.length < a.length ? b : a));
    for (let i = 0; i < Math.min(candidates.length, MAX_COMPARISONS); i++)
      if (this.#contains(candidates[i]!, product) && canReplace(candidates[i]!)) return false;
    this.#entries += lists.length;
    if (this.#entries <= MAX_ENTRIES) for (const list of lists) list.push(product);
    return true;
  }

  /** Computes a product's filters, and returns the holders of each of its members. */
  #scan(product: number): readonly number[][] {
    const { n, cells, sets } = this;
    const lists: number[][] = [];
    for (let p = 0; p < n; p++) {
      const set = cells[product + p]!;
      for (let i = 0, size = sets.sizeOf(set); i < size; i++) {
        const hash = Math.imul(sets.at(set, i) * n + p, 0x9e3779b1);
        this.#filters[product + p]! |= 1 << (hash >>> 27);
        const key = hash >>> (32 - KEY_BITS);
        lists.push(this.#holders.get(key) ?? this.#holders.set(key, []).get(key)!);
      }
    }
    return lists;
  }

  #contains(outer: number, inner: number): boolean {
    const { n, cells, sets } = this;
    const filters = this.#filters;
    for (let p = 0; p < n; p++) if (filters[inner + p]! & ~filters[outer + p]!) return false;
    for (let p = 0; p < n; p++)
      if (!sets.includes(cells[outer + p]!, cells[inner + p]!)) return false;
    return true;
  }
}
