import type { Diagram } from '../../../draw/model/diagram.js';
import type { NamedRun } from '../../../model/events/named-run.js';
import { type Names, processName } from '../../../support/text/names.js';

/** Labels a diagram's processes with these names, if given, instead of their numbers. */
export function withNames(
  diagram: Diagram,
  names: readonly (string | undefined)[] | undefined,
): Diagram {
  if (names === undefined) return diagram;
  return { ...diagram, rows: diagram.rows.map((row) => ({ ...row, name: names[row.process] })) };
}

/**
 * What the reader calls each process. A name from the file is kept, unless `naming` gives another
 * or it is longer than `maxLength`.
 */
export function shownNames(
  { names, first = 0 }: NamedRun,
  naming: Names,
  maxLength = Number.POSITIVE_INFINITY,
): readonly string[] {
  return names.map((name, p) => {
    const isKept = name !== processName({ first }, p) && name.length <= maxLength;
    const numbered = processName({ first: naming.first ?? first }, p);
    return naming.processes?.[p] ?? (isKept ? name : numbered);
  });
}
