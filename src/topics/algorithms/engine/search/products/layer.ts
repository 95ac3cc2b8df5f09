import { IntList } from '../../../../../support/collections/int-list.js';
import { Rows, sortDescending } from '../../../../../support/collections/rows.js';
import type { Work } from '../../../../../support/work.js';
import type { AdversaryState } from '../forgeries/adversary-state.js';
import { Containers } from './containers.js';
import type { MemberSets } from './members.js';

/**
 * A set of configurations in which the processes vary independently. It stands for every way to
 * pick one member per process in which at most f members are faulty. A member is a local state
 * together with a failure status (`members.ts`).
 */
export interface Product {
  /** For each process, the number that identifies its set of members in `MemberSets`. */
  readonly sets: Int32Array;
  /** What the properties need to know besides the members. See `PropertyChecker`. */
  readonly tally: number;
  /** An upper bound on the messages that were sent on the way to these configurations. */
  readonly messages: number;
  /** With Byzantine failures: the signatures sent so far, and whether a message was edited. */
  readonly known?: AdversaryState;
}

/** A list of products that need not exist as objects. */
export interface Products {
  readonly length: number;
  at(index: number): Product | undefined;
}

/** The distinct products that one round reaches. */
export class Layer implements Products {
  /**
   * A row has the sets, the tally, and either the number of messages or the adversary's state.
   * No search needs both, because messages are not counted if any can be forged.
   */
  readonly #rows: Rows;
  readonly #row: Int32Array;
  readonly #messages = new IntList();

  /**
   * @param isSymmetric whether processes are interchangeable, so that sets are kept sorted
   * @param countsMessages whether products with different numbers of messages are kept apart
   */
  constructor(
    readonly n: number,
    readonly isSymmetric: boolean,
    readonly countsMessages: boolean,
  ) {
    this.#rows = new Rows(n + 2);
    this.#row = new Int32Array(n + 2);
  }

  get length(): number {
    return this.#rows.size;
  }

  at(index: number): Product {
    const row = this.#rows.row(index);
    return {
      sets: row.subarray(0, this.n),
      tally: row[this.n]!,
      messages: this.#messages.at(index),
      known: this.countsMessages ? 0 : row[this.n + 1]!,
    };
  }

  /** Returns whether the product is new. */
  add({ sets, tally, messages, known = 0 }: Product): boolean {
    const { n, length } = this;
    const row = this.#row;
    for (let p = 0; p < n; p++) row[p] = sets[p]!;
    if (this.isSymmetric) sortDescending(row, n);
    row[n] = tally;
    row[n + 1] = this.countsMessages ? messages : known;
    const index = this.#rows.intern(row);
    if (index === length) this.#messages.push(messages);
    else if (messages > this.#messages.at(index)) this.#messages.set(index, messages);
    return index === length;
  }

  /**
   * The same configurations in fewer products. Products that differ at only one process are
   * replaced by one that has the union of their sets there. Then products that lie within another
   * are dropped.
   */
  *joined(sets: MemberSets): Work<Layer> {
    const joiner = new Joiner(this.#rows, this.#messages, sets);
    for (let p = 0; p < this.n; p++) {
      joiner.joinAt(p);
      yield 0;
    }
    yield* joiner.dropContained();
    const joined = new Layer(this.n, this.isSymmetric, this.countsMessages);
    for (const index of joiner.remaining) joined.add(joiner.productAt(index));
    return joined;
  }
}

/**
 * Implements `Layer.joined`. It groups the products by their hash without one process's set. A
 * row's hash is a sum over its cells, so leaving out one process takes a subtraction.
 */
class Joiner {
  /** The indexes of the products that have not been joined into another one. */
  remaining: readonly number[];
  readonly #width: number;
  readonly #cells: Int32Array;
  readonly #messages: Int32Array;
  readonly #hashes: Int32Array;

  constructor(
    rows: Rows,
    messages: IntList,
    readonly sets: MemberSets,
  ) {
    const { size, width } = rows;
    this.remaining = Array.from({ length: size }, (_, i) => i);
    this.#width = width;
    this.#cells = new Int32Array(size * width);
    for (let i = 0; i < size; i++) this.#cells.set(rows.row(i), i * width);
    this.#messages = Int32Array.from(this.remaining, (i) => messages.at(i));
    this.#hashes = new Int32Array(size);
    for (let i = 0; i < size; i++)
      for (let p = 0; p < width; p++) this.#hashes[i]! += this.#hashOf(i, p);
  }

  productAt(index: number): Product {
    const [start, n] = [index * this.#width, this.#width - 2];
    const cells = this.#cells;
    return {
      sets: cells.subarray(start, start + n),
      tally: cells[start + n]!,
      messages: this.#messages[index]!,
      known: cells[start + n + 1]!,
    };
  }

  /** Joins each group of products that differ only at process `p` into the first of them. */
  joinAt(p: number): void {
    // A hash table with linear probing. Its size is a power of two, and it is under half full.
    const mask = 2 ** (33 - Math.clz32(this.remaining.length)) - 1;
    const slots = new Int32Array(mask + 1).fill(-1);
    const groups = new Map<number, number[]>();
    this.remaining = this.remaining.filter((index) => {
      let slot = (this.#hashes[index]! - this.#hashOf(index, p)) & mask;
      for (; slots[slot]! >= 0; slot = (slot + 1) & mask) {
        const first = slots[slot]!;
        if (!this.#agreeExceptAt(first, index, p)) continue;
        (groups.get(first) ?? groups.set(first, []).get(first)!).push(index);
        return false;
      }
      slots[slot] = index;
      return true;
    });
    for (const [first, others] of groups) this.#join(first, others, p);
  }

  /** Drops products that lie within another, unless they may have more messages. */
  *dropContained(): Work<void> {
    const [cells, width, messages] = [this.#cells, this.#width, this.#messages];
    const n = width - 2;
    const sizes = new Int32Array(messages.length);
    for (const index of this.remaining)
      for (let p = 0; p < n; p++) sizes[index]! += this.sets.sizeOf(cells[index * width + p]!);
    const largestFirst = this.remaining.toSorted((a, b) => sizes[b]! - sizes[a]!);
    const containers = new Containers(n, cells, this.sets);
    const isKept = new Uint8Array(messages.length);
    for (const [i, index] of largestFirst.entries()) {
      const start = index * width;
      const canReplace = (other: number): boolean =>
        cells[other + n] === cells[start + n] &&
        cells[other + n + 1] === cells[start + n + 1] &&
        messages[other / width]! >= messages[index]!;
      if (containers.addIfNew(start, canReplace)) isKept[index] = 1;
      if (i % 256 === 255) yield 0;
    }
    this.remaining = this.remaining.filter((index) => isKept[index]);
  }

  #join(into: number, others: readonly number[], p: number): void {
    const [cells, cell] = [this.#cells, into * this.#width + p];
    this.#hashes[into]! -= this.#hashOf(into, p);
    cells[cell] = this.sets.unionOf([into, ...others].map((it) => cells[it * this.#width + p]!));
    this.#hashes[into]! += this.#hashOf(into, p);
    for (const other of others)
      this.#messages[into] = Math.max(this.#messages[into]!, this.#messages[other]!);
  }

  #agreeExceptAt(a: number, b: number, p: number): boolean {
    const [cells, width] = [this.#cells, this.#width];
    for (let i = 0; i < width; i++)
      if (i !== p && cells[a * width + i] !== cells[b * width + i]) return false;
    return true;
  }

  /** The finaliser of MurmurHash3, applied to a cell and its position. */
  #hashOf(index: number, p: number): number {
    let hash = this.#cells[index * this.#width + p]! + Math.imul(p + 1, 0x9e3779b1);
    hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
    hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
    return hash ^ (hash >>> 16);
  }
}
