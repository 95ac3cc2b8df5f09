/*
 * Converts between products and single configurations. A product has a set of possibilities
 * (members) for each process, and a configuration picks one from each set. See `product-search.ts`.
 */

import { choicesWithin } from './choices.js';
import { isFaulty, type Member, type MemberSets } from './members.js';

/**
 * The configurations that a product stands for, one by one, as a member for each process. With
 * `isSymmetric`, most that differ only in the order of the processes are left out.
 */
export function* configurationsIn(
  lists: readonly (readonly Member[])[],
  maxFaulty: number,
  isSymmetric = false,
): Generator<Member[]> {
  const options = new Map(
    lists.map((list) => [list, list.map((member) => ({ member, cost: Number(isFaulty(member)) }))]),
  );
  const all = lists.map((list) => options.get(list)!);
  for (const picked of choicesWithin(all, { cost: maxFaulty, isSymmetric }))
    yield picked.map(({ member }) => member);
}

/** A configuration of a product with as few faulty processes as possible. */
export function leastFaultyIn(product: Int32Array, sets: MemberSets): Member[] {
  return Array.from(
    product,
    (set) => sets.members(set).find((it) => !isFaulty(it)) ?? sets.at(set, 0),
  );
}

/**
 * Places a configuration in a product, and returns the process at each position. Returns undefined
 * if the product does not have that configuration. With symmetry, this is a bipartite matching.
 */
export function placeIn(
  product: Int32Array,
  members: readonly Member[],
  sets: MemberSets,
  isSymmetric: boolean,
): readonly number[] | undefined {
  const fits = (process: number, position: number) =>
    sets.has(product[position]!, members[process]!);
  if (!isSymmetric) return members.every((_, p) => fits(p, p)) ? [...members.keys()] : undefined;
  const processes: number[] = [];
  const place = (process: number, tried: Set<number>): boolean =>
    members.some((_, position) => {
      if (tried.has(position) || !fits(process, position)) return false;
      tried.add(position);
      const other = processes[position];
      if (other !== undefined && !place(other, tried)) return false;
      processes[position] = process;
      return true;
    });
  return members.every((_, process) => place(process, new Set())) ? processes : undefined;
}
