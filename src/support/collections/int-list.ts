import { doubled } from './rows.js';

/**
 * A growable list of 32-bit integers. It uses a typed array, because an ordinary array would take
 * twice the memory.
 */
export class IntList {
  #cells = new Int32Array(1 << 10);
  #size = 0;

  get size(): number {
    return this.#size;
  }

  push(number: number): void {
    if (this.#size === this.#cells.length) this.#cells = doubled(this.#cells);
    this.#cells[this.#size++] = number;
  }

  /** The element at index `i`, from 0 to `size` − 1. */
  at(i: number): number {
    return this.#cells[i]!;
  }

  /** Replaces the element at index `i`, from 0 to `size` − 1. */
  set(i: number, number: number): void {
    this.#cells[i] = number;
  }
}
