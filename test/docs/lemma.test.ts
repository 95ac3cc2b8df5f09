import fc from 'fast-check';
import { expect, test } from 'vitest';
import { formatExecution } from '../../src/model/notation/notation.js';
import { sameview } from '../app/cli/sameview.js';
import { slowTest } from '../law.js';

/* The lemma of docs/general-proofs.md. `check` has the kernel confirm each chain it fills in. */

/** A sketch from α to α′, in which `crashes(k)` other processes crash before round k. */
const instances = (firstRound: number, crashes: (k: number) => fc.Arbitrary<number>) =>
  fc.gen().map((draw) => {
    const f = draw(fc.integer, { min: firstRound + 1, max: 3 });
    const n = f + draw(fc.integer, { min: 2, max: 3 });
    const k = draw(fc.integer, { min: firstRound, max: f + 1 - firstRound });
    const all = Array.from({ length: n }, (_, p) => p);
    const [p, ...others] = draw(() => fc.shuffledSubarray(all, { minLength: n }));
    const earlier = others.slice(0, draw(crashes, k)).map((process) => ({
      process,
      round: draw(fc.integer, { min: 1, max: k - 1 }),
      // A crash that no survivor notices could be postponed, so in a counterexample p misses it.
      reaches: draw(() =>
        fc.subarray(all.filter((q) => q !== process && (firstRound === 1 || q !== p))),
      ),
    }));
    const inputs = all.map(() => draw(fc.nat, 1));
    const ends = [earlier, [...earlier, { process: p!, round: k, reaches: [] }]].map((it) =>
      formatExecution({ inputs, crashes: it }),
    );
    return `sameview/chain 1\nn=${n} f=${f}\n${ends.join(' ≈ ')}\n`;
  });

test('with at most k−1 earlier crashes, a process can be silenced from round k', () =>
  fc.assert(
    fc.asyncProperty(
      instances(1, (k) => fc.nat(k - 1)),
      async (stdin) => {
        expect(await sameview('check - --claim similar --allow-gaps', { stdin })).toMatchObject({
          exit: 0,
        });
      },
    ),
    { numRuns: 40, endOnFailure: true },
  ));

slowTest('with k earlier crashes, it cannot, although the crash itself is allowed', () =>
  fc.assert(
    fc.asyncProperty(instances(2, fc.constant), async (stdin) => {
      const { exit, stdout } = await sameview('check - --hints few --allow-gaps', { stdin });
      expect([exit, stdout]).toEqual([1, expect.stringContaining('no chain')]);
    }),
    { numRuns: 40, endOnFailure: true },
  ),
);
