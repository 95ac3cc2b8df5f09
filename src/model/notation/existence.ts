import type { IndexSum } from './index-expression.js';
import type { ExecutionPattern, IndexRange, NamePattern } from './pattern.js';
import { ascending, type LinearSum, plus, type Region, substituted } from './region.js';

/* The rules of `instantiate.ts` for which executions exist, as far as they are inequalities. */

/** The regions in all of which a pattern's variables must lie for it to stand for an execution. */
export function regionsOf(
  { start, failures }: ExecutionPattern,
  names: { readonly first: number; regionOf(name: NamePattern): Region },
): readonly Region[] {
  const { first } = names;
  const runs = start.kind === 'inputs' ? start.runs.flatMap((it) => it.length ?? []) : [];
  return [
    ...(start.kind === 'name' ? [names.regionOf(start)] : runs.map((it) => ascending(0, it.sum))),
    ...failures.flatMap(({ process, rounds, listed }) => [
      processRegion(process, first),
      rangeRegion(rounds, 1, 'r'),
      ...listed.map((range) => rangeRegion(range, first, 'n')),
    ]),
  ];
}

export function processRegion({ sum }: IndexSum, first: number): Region {
  return ascending(first, sum, { n: 1, 1: first - 1 });
}

/** A range lies within the `size` numbers from `least` on, or ends one before its start. */
function rangeRegion({ from, to = from }: IndexRange, least: number, size: string): Region {
  return ascending(least, from.sum, plus(to.sum, 1), { [size]: 1, 1: least });
}

/** The members of α^i, α_j^i or β_j^i. */
export function textbookRegion({ letter, lower: [j], upper: [i] }: NamePattern): Region {
  const [first] = ascending(0, i!.sum, { n: 1, 1: letter === 'β' ? -1 : 0 });
  return [[...first!, ...(j ? ascending(0, j.sum, { n: 1, 1: -1 })[0]! : [])]];
}

/**
 * The members that a definition gives, with `#0`, `#1` and so on for their indices.
 * @param own the regions in all of which the variables of the definition lie
 */
export function memberRegions(
  indices: readonly IndexSum[],
  own: readonly Region[],
): readonly Region[] {
  const slot = (i: number): LinearSum => ({ [`#${i}`]: 1 });
  const slots = Object.fromEntries(
    indices.flatMap((it, i) => it.variables.map((v) => [v, slot(i)])),
  );
  const equations = indices.map(({ sum }, i) => ascending(sum, slot(i), sum));
  return [...own, ...equations].map((it) => substituted(it, slots));
}

/** The values for which a name with these indices is among the members of its family. */
export function regionAmong(members: Region, indices: readonly IndexSum[]): Region {
  return substituted(members, Object.fromEntries(indices.map((it, i) => [`#${i}`, it.sum])));
}
