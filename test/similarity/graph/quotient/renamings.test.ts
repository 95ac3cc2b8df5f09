import fc from 'fast-check';
import { expect, test } from 'vitest';
import { Renamings, Subgroup } from '../../../../src/similarity/graph/quotient/renamings.js';
import { law } from '../../../law.js';

test('renamings are all the permutations, numbered in lexicographic order', () => {
  for (const size of [0, 1, 2, 3, 4, 5]) {
    const renamings = Renamings.of(size);
    const listed = Array.from({ length: renamings.count }, (_, number) => [
      ...renamings.images.subarray(number * size, (number + 1) * size),
    ]);
    expect(listed).toEqual(permutations(Array.from({ length: size }, (_, i) => i)));
    expect(listed.map((images) => renamings.numberOf(images))).toEqual([...listed.keys()]);
  }
});

function permutations(items: readonly number[]): number[][] {
  if (items.length === 0) return [[]];
  return items.flatMap((item) =>
    permutations(items.filter((it) => it !== item)).map((rest) => [item, ...rest]),
  );
}

const someRenamings = fc
  .integer({ min: 1, max: 5 })
  .map((n) => Array.from({ length: n }, (_, p) => p))
  .chain((all) =>
    fc.array(fc.shuffledSubarray(all, { minLength: all.length }), { minLength: 1, maxLength: 3 }),
  );

law([someRenamings], { numRuns: 300 })(
  'a subgroup’s order equals the size of the closure of its generators under composition',
  (generators) => {
    const subgroup = new Subgroup(generators[0]!.length);
    for (const renaming of generators) subgroup.add(renaming);
    const found = new Map([[`${[...generators[0]!.keys()]}`, [...generators[0]!.keys()]]]);
    for (const one of found.values())
      for (const renaming of generators) {
        const next = one.map((p) => renaming[p]!);
        found.set(`${next}`, next);
      }
    expect(subgroup.order).toBe(found.size);
  },
);
