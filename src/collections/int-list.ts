/**
 * A list of 32-bit integers that can grow, in a typed array: an ordinary array would take
 * twice the memory.
 */
export class IntList {
  #cells = new Int32Array(1 << 10);
  #size = 0;

  get size(): number {
    return this.#size;
  }

  push(number: number): void {
    if (this.#size === this.#cells.length) {
      const cells = new Int32Array(2 * this.#cells.length);
      cells.set(this.#cells);
      this.#cells = cells;
    }
    this.#cells[this.#size++] = number;
  }

  /** Number `i`, for `i` from 0 to `size` − 1. */
  at(i: number): number {
    return this.#cells[i]!;
  }

  /** Replaces number `i`, for `i` from 0 to `size` − 1. */
  set(i: number, number: number): void {
    this.#cells[i] = number;
  }
}
