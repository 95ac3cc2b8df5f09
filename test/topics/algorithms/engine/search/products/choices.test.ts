import fc from 'fast-check';
import { expect } from 'vitest';
import { runToEnd } from '../../../../../../src/support/work.js';
import { choicesWithin } from '../../../../../../src/topics/algorithms/engine/search/products/choices.js';
import { placeIn } from '../../../../../../src/topics/algorithms/engine/search/products/configurations.js';
import { Layer } from '../../../../../../src/topics/algorithms/engine/search/products/layer.js';
import { MemberSets } from '../../../../../../src/topics/algorithms/engine/search/products/members.js';
import {
  countPermutations,
  permutationsOf,
} from '../../../../../../src/topics/algorithms/engine/search/tables/permutations.js';
import { draws, law } from '../../../../../law.js';

/** All lists with one element of each of the others. */
function product<T>(lists: readonly (readonly T[])[]): T[][] {
  return lists.reduce<T[][]>(
    (all, list) => all.flatMap((some) => list.map((one) => [...some, one])),
    [[]],
  );
}

function permutations<T>(list: readonly T[]): T[][] {
  const places = product(list.map(() => [...list.keys()]));
  return places
    .filter((it) => new Set(it).size === list.length)
    .map((it) => it.map((i) => list[i]!));
}

const texts = (lists: Iterable<ArrayLike<number>>) =>
  Array.from(lists, (it) => Array.from(it).join());
const sum = (list: readonly number[]) => list.reduce((all, it) => all + it, 0);

law([fc.array(fc.integer({ min: 1, max: 4 }), { maxLength: 5 })])(
  'the permutations of a list are listed once each, and counted',
  (list) => {
    const all = [...new Set(texts(permutations(list)))].sort();
    expect(texts(permutationsOf(Int32Array.from(list)))).toEqual(all);
    expect(countPermutations(Int32Array.from(list))).toBe(all.length);
  },
);

const anOption = fc.record({ cost: fc.nat(2), onset: fc.nat(1) });
const aGroup = fc.tuple(
  fc.array(anOption, { minLength: 1, maxLength: 3 }),
  fc.integer({ min: 1, max: 2 }),
);

law([fc.array(aGroup, { minLength: 1, maxLength: 3 }), fc.nat(5), fc.nat(3), fc.boolean()], {
  numRuns: 400,
})(
  'choicesWithin lists every way to pick one option per list within the cost limits, up ' +
    'to symmetry if requested',
  (groups, cost, onsets, isSymmetric) => {
    const lists = groups.flatMap(([options, copies]) =>
      new Array(copies).fill(options.map((it, index) => ({ ...it, index }))),
    ) as { cost: number; onset: number; index: number }[][];
    const expected = product(lists).filter(
      (picked) =>
        sum(picked.map((it) => it.cost)) <= cost &&
        sum(picked.map((it) => it.onset)) <= onsets &&
        picked.every(
          (it, p) => !isSymmetric || lists[p] !== lists[p - 1] || picked[p - 1]!.index >= it.index,
        ),
    );
    const found = Array.from(choicesWithin(lists, { cost, onsets, isSymmetric }), (it) => [...it]);
    const textOf = (picked: readonly { index: number }[]) =>
      picked
        .map((it) => it.index)
        .reverse()
        .join();
    expect(found.map(textOf)).toEqual(expected.map(textOf).sort());
  },
);

const aSet = fc.subarray([0, 1, 2], { minLength: 1 });
const aProduct = fc.array(aSet, { minLength: 3, maxLength: 3 });

law([fc.array(fc.tuple(aProduct, fc.nat(1)), { maxLength: 30, size: 'max' })], {
  numRuns: draws(300),
})(
  'merging Cartesian products of process states neither adds nor loses a configuration',
  (products) => {
    const sets = new MemberSets();
    const layer = new Layer(3, false, false);
    for (const [lists, tally] of products)
      layer.add({
        sets: Int32Array.from(lists, (it) => sets.numberOf([...it])),
        tally,
        messages: 0,
      });
    const joined = runToEnd(layer.joined(sets));
    const found = Array.from({ length: joined.length }, (_, i) => joined.at(i)).flatMap((it) =>
      product([[it.tally], ...Array.from(it.sets, (set) => sets.members(set))]),
    );
    const expected = products.flatMap(([lists, tally]) => product([[tally], ...lists]));
    expect(new Set(texts(found))).toEqual(new Set(texts(expected)));
  },
);

law([aProduct, fc.array(fc.nat(2), { minLength: 3, maxLength: 3 })], { numRuns: 300 })(
  'with symmetry, each state is assigned to a different set that contains it, if that is possible',
  (lists, members) => {
    const sets = new MemberSets();
    const cells = Int32Array.from(lists, (it) => sets.numberOf([...it]));
    const fitting = permutations([0, 1, 2]).filter((it) =>
      it.every((p, i) => lists[i]!.includes(members[p]!)),
    );
    const placed = placeIn(cells, members, sets, true);
    if (placed) expect(fitting).toContainEqual(placed);
    else expect(fitting).toEqual([]);
  },
);
