/**
 * One list of integers per row, stored in two typed arrays (compressed sparse rows). Row i consists
 * of `items[starts[i]]` … `items[starts[i + 1] − 1]`.
 */
export interface SparseRows {
  readonly starts: Int32Array;
  readonly items: Int32Array;
}

/** Distributes items into rows, in order. Calls `emit` twice, the first time to count items. */
export function sparseRows(
  rows: number,
  emit: (put: (row: number, item: number) => void) => void,
): SparseRows {
  const places = new RowOffsets(rows);
  emit((row) => places.count(row));
  const items = new Int32Array(places.allocate());
  emit((row, item) => {
    items[places.next(row)] = item;
  });
  return { starts: places.starts, items };
}

/**
 * Allocates one position per item, row by row. Call `count` for each item, then `allocate`, then
 * `next` once for each item to get its position. Takes 4 bytes per row.
 */
export class RowOffsets {
  /** Once all positions are assigned, row i extends from `starts[i]` to `starts[i+1]`. */
  readonly starts: Int32Array;
  // While positions are being assigned, entry i + 1 is the next free position in row i.
  readonly #next: Int32Array;

  constructor(rows: number) {
    this.#next = new Int32Array(rows + 2);
    this.starts = this.#next.subarray(0, rows + 1);
  }

  count(row: number): void {
    this.#next[row + 2]!++;
  }

  /** Allocates the positions and returns their total number. */
  allocate(): number {
    const next = this.#next;
    for (let i = 2; i < next.length; i++) next[i]! += next[i - 1]!;
    return next[next.length - 1]!;
  }

  next(row: number): number {
    return this.#next[row + 1]!++;
  }
}
