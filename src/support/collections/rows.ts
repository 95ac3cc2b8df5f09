/** The number of rows to rehash per step when the table grows. */
const ROWS_PER_STEP = 1 << 14;

/**
 * Distinct rows of `width` 32-bit integers, numbered from 0 in insertion order. This is an
 * open-addressing hash table over one typed array, because millions of separate row objects would
 * not fit in memory. Rows are compared in full. A row takes 4 · width bytes, plus 8 to 16 in the
 * hash table. Growing briefly needs both the old and the new storage.
 */
export class Rows {
  #cells: Int32Array;
  /** Row indexes, or −1 for an empty slot. At most half of the slots are occupied. */
  #slots: Int32Array;
  #mask: number;
  #size = 0;

  constructor(readonly width: number) {
    const capacity = 1 << 10;
    this.#cells = new Int32Array(width * capacity);
    this.#slots = new Int32Array(2 * capacity).fill(-1);
    this.#mask = 2 * capacity - 1;
  }

  get size(): number {
    return this.#size;
  }

  /** The index of the row. A new row is appended, so its index is the previous `size`. */
  intern(row: Int32Array): number {
    let slot = this.#slotOf(row);
    const known = this.#slots[slot]!;
    if (known >= 0) return known;
    if (2 * this.#size > this.#mask) {
      // Runs all the steps of `reserve` at once.
      for (const _ of this.reserve(1));
      slot = this.#slotOf(row);
    }
    this.#slots[slot] = this.#size;
    // For short rows, a loop is much faster than `set`.
    for (let i = 0, start = this.#size * this.width; i < this.width; i++)
      this.#cells[start + i] = row[i]!;
    return this.#size++;
  }

  /** The index of the row, or undefined if it is absent. */
  find(row: Int32Array): number | undefined {
    const number = this.#slots[this.#slotOf(row)]!;
    return number < 0 ? undefined : number;
  }

  cell(number: number, column: number): number {
    return this.#cells[number * this.width + column]!;
  }

  /** A view of the row, not a copy. Do not modify it, or keep it after adding more rows. */
  row(number: number): Int32Array {
    return this.#cells.subarray(number * this.width, (number + 1) * this.width);
  }

  /**
   * Reserves space for `more` rows in short steps, because growing a large table all at once blocks
   * for seconds. No row may be added between the steps.
   */
  *reserve(more: number): Generator<undefined, void> {
    while (2 * (this.#size + more) > this.#mask + 1) {
      this.#cells = doubled(this.#cells);
      this.#slots = new Int32Array(2 * this.#slots.length).fill(-1);
      this.#mask = this.#slots.length - 1;
      for (let number = 0; number < this.#size; number++) {
        if (number % ROWS_PER_STEP === 0) yield;
        let slot = hash(this.#cells, number * this.width, (number + 1) * this.width) & this.#mask;
        while (this.#slots[slot]! >= 0) slot = (slot + 1) & this.#mask;
        this.#slots[slot] = number;
      }
    }
  }

  /** The slot that holds the row, or the slot where it would be inserted. */
  #slotOf(row: Int32Array): number {
    let slot = hash(row, 0, this.width) & this.#mask;
    while (this.#slots[slot]! >= 0 && !this.#equals(this.#slots[slot]!, row))
      slot = (slot + 1) & this.#mask;
    return slot;
  }

  #equals(number: number, row: Int32Array): boolean {
    const start = number * this.width;
    for (let i = 0; i < this.width; i++) if (this.#cells[start + i] !== row[i]) return false;
    return true;
  }
}

/**
 * Distinct lists of 32-bit integers, numbered from 0 in insertion order. A list takes 4 bytes per
 * element, plus 12 to 20 bytes of overhead.
 */
export class Sequences {
  #cells = new Int32Array(1 << 12);
  /** The start offset of each list, followed by the offset for the next list to be added. */
  #starts = new Int32Array(1 << 10);
  /** List indexes, or −1 for an empty slot. At most half of the slots are occupied. */
  #slots = new Int32Array(1 << 11).fill(-1);
  #size = 0;

  get size(): number {
    return this.#size;
  }

  /** The index of the list in `cells` from `start` to `end`. A new list is appended. */
  intern(cells: Int32Array, start: number, end: number): number {
    const mask = this.#slots.length - 1;
    let slot = hash(cells, start, end) & mask;
    for (let it = this.#slots[slot]!; it >= 0; it = this.#slots[slot]!) {
      if (this.#equals(it, cells, start, end)) return it;
      slot = (slot + 1) & mask;
    }
    this.#slots[slot] = this.#size;
    this.#put(cells, start, end);
    if (2 * this.#size > mask) this.#rehash();
    return this.#size - 1;
  }

  /** A view of the list, not a copy. Do not modify it, or keep it after adding more lists. */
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

  /** Rehashes all lists into twice as many slots. */
  #rehash(): void {
    this.#slots = new Int32Array(2 * this.#slots.length).fill(-1);
    const mask = this.#slots.length - 1;
    for (let number = 0; number < this.#size; number++) {
      let slot = hash(this.#cells, this.#starts[number]!, this.#starts[number + 1]!) & mask;
      while (this.#slots[slot]! >= 0) slot = (slot + 1) & mask;
      this.#slots[slot] = number;
    }
  }
}

/** Sorts the first `length` cells in decreasing order. For a few, this is faster than `sort`. */
export function sortDescending(cells: Int32Array, length: number): void {
  for (let i = 1; i < length; i++) {
    const cell = cells[i]!;
    let k = i;
    for (; k > 0 && cells[k - 1]! < cell; k--) cells[k] = cells[k - 1]!;
    cells[k] = cell;
  }
}

/** A copy of the cells with twice the capacity. */
export function doubled(cells: Int32Array): Int32Array<ArrayBuffer> {
  const more = new Int32Array(2 * cells.length);
  more.set(cells);
  return more;
}

/**
 * Hashes the cells from `start` to `end`. Each cell is multiplied and mixed in, so that nearby
 * numbers do not collide. The finaliser comes from MurmurHash3.
 */
function hash(cells: Int32Array, start: number, end: number): number {
  let sum = 0;
  for (let i = start; i < end; i++) {
    sum = Math.imul(sum ^ cells[i]!, 0x9e3779b1);
    sum ^= sum >>> 15;
  }
  sum = Math.imul(sum ^ (sum >>> 16), 0x85ebca6b);
  return sum ^ (sum >>> 13);
}
