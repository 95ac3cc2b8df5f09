import { hash } from './hash.js';

/**
 * Different lists of whole numbers of 32 bits, numbered from 0 in the order in which they came. A
 * list takes 4 bytes for each of its numbers, and 12 to 20 more.
 */
export class Sequences {
  #cells = new Int32Array(1 << 12);
  /** Where each list begins, and after the last one where the next will. */
  #starts = new Int32Array(1 << 10);
  /** The numbers of lists, −1 where there is none; at most half of the slots are taken. */
  #slots = new Int32Array(1 << 11).fill(-1);
  #size = 0;

  get size(): number {
    return this.#size;
  }

  /** The number of the list in `cells` from `start` to `end`, which is put in where it is new. */
  intern(cells: Int32Array, start: number, end: number): number {
    const mask = this.#slots.length - 1;
    let slot = hash(cells, start, end) & mask;
    for (let it = this.#slots[slot]!; it >= 0; it = this.#slots[slot]!) {
      if (this.#equals(it, cells, start, end)) return it;
      slot = (slot + 1) & mask;
    }
    this.#slots[slot] = this.#size;
    this.#put(cells, start, end);
    if (2 * this.#size > mask) this.#spread();
    return this.#size - 1;
  }

  /** The list itself, not a copy: it must not be changed, and is out of date once more come in. */
  list(number: number): Int32Array {
    return this.#cells.subarray(this.#starts[number], this.#starts[number + 1]);
  }

  lengthOf(number: number): number {
    return this.#starts[number + 1]! - this.#starts[number]!;
  }

  cell(number: number, i: number): number {
    return this.#cells[this.#starts[number]! + i]!;
  }

  #equals(number: number, cells: Int32Array, from: number, to: number): boolean {
    const start = this.#starts[number]!;
    if (this.#starts[number + 1]! - start !== to - from) return false;
    for (let i = from; i < to; i++) if (this.#cells[start + i - from] !== cells[i]) return false;
    return true;
  }

  #put(cells: Int32Array, from: number, to: number): void {
    const start = this.#starts[this.#size]!;
    const end = start + to - from;
    while (end > this.#cells.length) this.#cells = doubled(this.#cells);
    for (let i = from; i < to; i++) this.#cells[start + i - from] = cells[i]!;
    if (++this.#size === this.#starts.length) this.#starts = doubled(this.#starts);
    this.#starts[this.#size] = end;
  }

  /** Puts all lists into twice as many slots. */
  #spread(): void {
    this.#slots = new Int32Array(2 * this.#slots.length).fill(-1);
    const mask = this.#slots.length - 1;
    for (let number = 0; number < this.#size; number++) {
      let slot = hash(this.#cells, this.#starts[number]!, this.#starts[number + 1]!) & mask;
      while (this.#slots[slot]! >= 0) slot = (slot + 1) & mask;
      this.#slots[slot] = number;
    }
  }
}

/** The same cells, and as many new ones. */
export function doubled(cells: Int32Array): Int32Array<ArrayBuffer> {
  const more = new Int32Array(2 * cells.length);
  more.set(cells);
  return more;
}
