import { consecutiveRuns } from '../collections/numbers.js';
import { type Names, processName } from './names.js';

/** Joins names: `p1`, `p1 and p2`, `p1, p2 and p3`. The conjunction can be changed. */
export function list(names: readonly string[], last: 'and' | 'or' = 'and'): string {
  const [final = '', ...others] = names.toReversed();
  return others.length === 0 ? final : `${others.toReversed().join(', ')} ${last} ${final}`;
}

/** `p0`, `p1–p4 and p7`: in increasing order, three or more in a row as a range. */
export function processNames(processes: readonly number[], names: Names): string {
  return list(processRanges(processes, names));
}

/** The items that `processNames` joins, such as `p1–p4` and `p7`. */
export function processRanges(processes: readonly number[], names: Names): readonly string[] {
  const sorted = processes.toSorted((a, b) => a - b);
  return consecutiveRuns(sorted).flatMap((range) => rangeNames(range, names));
}

function rangeNames(range: readonly number[], names: Names): readonly string[] {
  const all = range.map((p) => processName(names, p));
  return all.length < 3 ? all : [`${all[0]}–${all.at(-1)}`];
}
