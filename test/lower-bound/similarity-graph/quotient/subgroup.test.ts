import fc from 'fast-check';
import { expect } from 'vitest';
import { Subgroup } from '../../../../src/lower-bound/similarity-graph/quotient/renamings.js';
import { law } from '../../../law.js';

const someRenamings = fc
  .integer({ min: 1, max: 5 })
  .map((n) => Array.from({ length: n }, (_, p) => p))
  .chain((all) =>
    fc.array(fc.shuffledSubarray(all, { minLength: all.length }), { minLength: 1, maxLength: 3 }),
  );

law([someRenamings], { numRuns: 300 })(
  'renamings generate as many as come up when they follow each other again and again',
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
