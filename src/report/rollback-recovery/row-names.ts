import type { Diagram } from '../../draw/model/diagram.js';

/** Labels a diagram's processes with these names, if given, instead of their numbers. */
export function withNames(
  diagram: Diagram,
  names: readonly (string | undefined)[] | undefined,
): Diagram {
  if (names === undefined) return diagram;
  return { ...diagram, rows: diagram.rows.map((row) => ({ ...row, name: names[row.process] })) };
}
