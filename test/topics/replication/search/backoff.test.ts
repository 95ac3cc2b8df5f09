import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { BACK_OFFS, contest } from '../../../../src/topics/replication/search/backoff.js';
import { draws, law } from '../../../law.js';
import { CLUSTER } from '../setup.js';

const HORIZON = 50;

const contests = (backOff: (typeof BACK_OFFS)[number]) =>
  Array.from({ length: 100 }, (_, seed) =>
    contest({ cluster: CLUSTER, backOff, seed, horizon: HORIZON }),
  );

describe('leaders that pre-empt each other', () => {
  test.each(['random back-off', 'leader lease'] as const)(
    'come to a decision with %s',
    (backOff) => {
      expect(contests(backOff).filter(({ decided }) => decided === undefined)).toEqual([]);
    },
  );

  law([fc.constantFrom(...BACK_OFFS), fc.nat()], { numRuns: draws(100) })(
    'need at least two phases to decide, and behave the same for the same seed',
    (backOff, seed) => {
      const options = { cluster: CLUSTER, backOff, seed, horizon: HORIZON };
      const found = contest(options);
      expect(contest(options)).toEqual(found);
      expect(found.decided ?? HORIZON).toBeGreaterThan(4 * 0.8);
    },
  );

  law([fc.constantFrom(...BACK_OFFS), fc.nat()])(
    'start only one ballot if there is a single leader',
    (backOff, seed) => {
      expect(
        contest({ cluster: { ...CLUSTER, leaders: 1 }, backOff, seed, horizon: HORIZON }).campaigns,
      ).toBe(1);
    },
  );
});
