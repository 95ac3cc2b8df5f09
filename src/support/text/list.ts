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

/** Splits a list wherever a number is not the successor of the one before it. */
export function consecutiveRuns(numbers: readonly number[]): readonly (readonly number[])[] {
  const runs: number[][] = [];
  for (const number of numbers) {
    const run = runs.at(-1);
    if (run?.at(-1) === number - 1) run.push(number);
    else runs.push([number]);
  }
  return runs;
}

function rangeNames(range: readonly number[], names: Names): readonly string[] {
  const all = range.map((p) => processName(names, p));
  return all.length < 3 ? all : [`${all[0]}–${all.at(-1)}`];
}
