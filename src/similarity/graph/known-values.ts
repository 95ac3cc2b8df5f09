import type { Rows } from '../../support/collections/rows.js';
import { NONE, type StateTree } from './execution-tree.js';

/**
 * For each view after the tree's last round, the bit set of input values that it knows. A view
 * knows a value if it contains some process's input with that value.
 */
export function knownValues({ model: { n, values = 2 }, views }: StateTree): Int32Array {
  let knows: Int32Array = Int32Array.from(
    { length: values * n },
    (_, view) => 1 << (view % values),
  );
  for (const level of views) knows = knownFrom(knows, level, n);
  return knows;
}

/** For each row, what its first n cells know together. A cell is a view of `before`, or NONE. */
export function knownFrom(before: Int32Array, rows: Rows, n: number): Int32Array {
  const knows = new Int32Array(rows.size);
  for (let v = 0; v < rows.size; v++)
    for (let q = 0; q < n; q++) if (rows.cell(v, q) !== NONE) knows[v]! |= before[rows.cell(v, q)]!;
  return knows;
}

/**
 * The bit sets {0} and {1}. A view knows only v if and only if it occurs in an execution in which
 * all inputs are v.
 */
export const [ONLY_ZERO, ONLY_ONE] = [1 << 0, 1 << 1];
