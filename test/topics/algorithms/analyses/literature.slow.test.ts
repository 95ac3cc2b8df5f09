import { expect, test } from 'vitest';
import type { Request } from '../../../../src/topics/algorithms/analyses/plan/request.js';
import { refute } from '../../../../src/topics/algorithms/analyses/refute.js';
import { loadAlgorithm } from '../../../../src/topics/algorithms/isolation/load/load.js';

const SAFE = { properties: ['agreement', 'validity'] } as const;
const LOSSY = { failures: 'message-loss', ...SAFE } as const;
const COMMIT = { validity: 'commit' } as const;
const VOTING = '../../../../../examples/consensus/last-voting.ts';
const translations = new Map();

/** Each is proven for n=3, f=1 and the first options, and refuted once the second are added. */
const KINDS: readonly [string, Partial<Request>, Partial<Request>, string][] = [
  ['./flooding.ts#withSets', {}, { rounds: 1 }, 'agreement'],
  ['./flooding.ts#eigWithMaps', {}, { rounds: 1 }, 'agreement'],
  ['./flooding.ts#withPrivateFields', {}, { failures: 'send-omission' }, 'agreement'],
  ['./flooding.ts#withPrivateFields', LOSSY, { f: 2 }, 'agreement'],
  ['early-floodset', { f: 2 }, { properties: ['uniform'] }, 'uniform'],
  ['floodmin', { n: 5, f: 2, agreement: 2, rounds: 2 }, { rounds: 1 }, 'agreement'],
  ['./voting.mjs#phaseKing', { n: 5 }, { rounds: 2 }, 'agreement'],
  ['rotating-coordinator', {}, LOSSY, 'agreement'],
  ['two-phase-commit', { ...COMMIT, ...SAFE }, { properties: ['termination'] }, 'termination'],
  ['three-phase-commit', COMMIT, { ...LOSSY, f: 6 }, 'agreement'],
  [
    './voting.mjs#oneThirdRule',
    { ...LOSSY, n: 4, f: 12 },
    { properties: undefined },
    'termination',
  ],
  ['./voting.mjs#oneHalfRule', { f: 0 }, { ...LOSSY, f: 6 }, 'agreement'],
  [`${VOTING}#newest`, { ...LOSSY, f: 6 }, { properties: undefined }, 'termination'],
  [`${VOTING}#oldest`, {}, { ...LOSSY, f: 6 }, 'agreement'],
  [`${VOTING}#oldest`, {}, { ...LOSSY, f: 6, method: { kind: 'random' } }, 'agreement'],
  ['./voting.mjs#benOr', SAFE, { properties: undefined }, 'termination'],
  ['./ring.cjs', { f: 0 }, { f: 1 }, 'agreement'],
];

test.each(KINDS)(
  '%s is proven with the options %j, but refuted after adding %j',
  async (reference, right, wrong, property) => {
    const loaded = await loadAlgorithm(
      reference,
      `${import.meta.dirname}/literature`,
      translations,
    );
    if (loaded.kind === 'faulty') throw new Error(JSON.stringify(loaded.fault));
    const request = { n: 3, f: 1, method: { kind: 'exhaustive' }, ...right } as const;
    expect(refute(loaded.algorithm, request).kind).toBe('proven');
    expect(refute(loaded.algorithm, { ...request, ...wrong })).toMatchObject({
      counterexample: { violation: { property } },
    });
  },
);
