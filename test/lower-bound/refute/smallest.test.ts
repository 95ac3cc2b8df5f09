import { expect, test } from 'vitest';
import { waitsForAll } from '../../../src/lower-bound/refute/algorithms/waits-for-all.js';
import { refute } from '../../../src/lower-bound/refute/refute.js';

test.each(['exhaustive', 'random'] as const)(
  '%s finds the smallest size that is supported',
  (kind) => {
    const request = { n: 4, f: 2, method: { kind }, smallest: true };
    expect(refute(waitsForAll, request)).toMatchObject({ smallest: { model: { n: 2, f: 1 } } });
    expect(refute({ ...waitsForAll, supportsSize: (n) => n > 3 }, request)).toMatchObject({
      smallest: { model: { n: 4, f: 1 } },
      unsettled: [],
    });
  },
);
