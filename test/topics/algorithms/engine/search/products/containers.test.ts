import fc from 'fast-check';
import { expect, test } from 'vitest';
import { runToEnd } from '../../../../../../src/support/work.js';
import { Containers } from '../../../../../../src/topics/algorithms/engine/search/products/containers.js';
import {
  Layer,
  type Product,
} from '../../../../../../src/topics/algorithms/engine/search/products/layer.js';
import { MemberSets } from '../../../../../../src/topics/algorithms/engine/search/products/members.js';
import { draws, slowLaw } from '../../../../../law.js';

/** So many members that they fill a Bloom filter, which leaves the decision to the sets. */
const FILLER = Array.from({ length: 200 }, (_, i) => 3 + i);

const aSet = fc
  .tuple(fc.subarray([0, 1, 2, 1000], { minLength: 1 }), fc.constantFrom([], FILLER))
  .map((parts) => parts.flat());

slowLaw([fc.array(fc.tuple(aSet, aSet), { maxLength: 30, size: 'max' })], { numRuns: draws(300) })(
  'a product is new exactly if no earlier one has all its members',
  (products) => {
    const sets = new MemberSets();
    const cells = Int32Array.from(products.flat(), (it) => sets.numberOf([...it]));
    const containers = new Containers(2, cells, sets);
    for (const [i, inner] of products.entries()) {
      const isContained = products
        .slice(0, i)
        .some((outer) => inner.every((set, p) => set.every((it) => outer[p]!.includes(it))));
      expect(containers.addIfNew(2 * i, () => true)).toBe(!isContained);
    }
  },
);

test.each<[string, Partial<Product>, boolean, number]>([
  ['is dropped', {}, false, 1],
  ['is dropped if it has fewer messages', { messages: 4 }, false, 1],
  ['is kept if it has fewer messages and they are counted', { messages: 4 }, true, 2],
  ['is kept if it has more messages', { messages: 6 }, false, 2],
  ['is kept if its tally differs', { tally: 1 }, false, 2],
  ["is kept if the adversary's state differs", { known: 1 }, false, 2],
])('a product within another %s', (_, changes, countsMessages, length) => {
  const sets = new MemberSets();
  const square = (members: number[]): Product => ({
    sets: new Int32Array(2).fill(sets.numberOf(members)),
    tally: 0,
    messages: 5,
  });
  const layer = new Layer(2, false, countsMessages);
  layer.add({ ...square([0]), ...changes });
  layer.add(square([0, 1]));
  const joined = runToEnd(layer.joined(sets));
  expect(joined.length).toBe(length);
  expect(joined.at(length - 1)).toMatchObject(square([0, 1]));
});
