import fc from 'fast-check';
import { expect, test } from 'vitest';
import { Random } from '../../src/support/random.js';
import { law } from '../law.js';

law([fc.integer(), fc.integer({ min: 1, max: 50 })])(
  'the same seed gives the same numbers, all of them below the limit',
  (seed, limit) => {
    const draw = (random: Random) => Array.from({ length: 20 }, () => random.below(limit));
    const drawn = draw(new Random(seed));
    expect(draw(new Random(seed))).toEqual(drawn);
    expect(drawn.every((it) => Number.isInteger(it) && it >= 0 && it < limit)).toBe(true);
  },
);

law([fc.integer(), fc.array(fc.nat())])(
  'shuffling keeps all elements, and pick returns one of the elements',
  (seed, values) => {
    const random = new Random(seed);
    expect([...random.shuffled(values)].sort()).toEqual([...values].sort());
    const picked = random.pick(values);
    expect(values.length === 0 ? picked === undefined : values.includes(picked ?? -1)).toBe(true);
  },
);

law([fc.integer(), fc.bigInt({ min: 1n, max: 10n ** 200n })])(
  'a random bigint is below its limit, and a random fraction is below 1',
  (seed, limit) => {
    const random = new Random(seed);
    const big = random.belowBig(limit);
    expect(big >= 0n && big < limit).toBe(true);
    const fraction = random.fraction();
    expect(fraction >= 0 && fraction < 1).toBe(true);
  },
);

test('below(6) produces all six values within 200 draws', () => {
  const random = new Random(1);
  expect(new Set(Array.from({ length: 200 }, () => random.below(6))).size).toBe(6);
});
