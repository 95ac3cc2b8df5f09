import { expect, test } from 'vitest';
import { formatExecution } from '../../../../../src/model/notation/notation.js';
import type { Algorithm } from '../../../../../src/topics/algorithms/algorithm/algorithm.js';
import { bundled } from '../../../../../src/topics/algorithms/algorithm/bundled/bundled.js';
import { floodmin } from '../../../../../src/topics/algorithms/algorithm/bundled/crash/floodmin.js';
import {
  CONSENSUS,
  STANDARD_PROPERTIES,
} from '../../../../../src/topics/algorithms/algorithm/property.js';
import type { Refutation } from '../../../../../src/topics/algorithms/analyses/plan/refutation.js';
import type { Request } from '../../../../../src/topics/algorithms/analyses/plan/request.js';
import { refute } from '../../../../../src/topics/algorithms/analyses/refute.js';
import { KNOWN_ALGORITHMS } from '../../../../../src/topics/algorithms/analyses/solve/known-results.js';
import { countCanonical } from '../../../../../src/topics/algorithms/engine/adversary/executions/canonical.js';
import { largest } from '../../../../law.js';
import { everyLoss } from '../../../../oracle/every-loss.js';
import { isBroken, run } from '../../../../oracle/run.js';
import { byProof, exhaustive, random } from '../../analyses/request.js';

const RIGHT = ['floodset', 'floodmin', 'eig', 'early-floodset', 'rotating-coordinator'];

test.each(RIGHT.flatMap((name) => [3, ...largest(4)].map((n) => ({ name, n }))))(
  '$name solves consensus in every execution with n=$n, f=2',
  ({ name, n }) => {
    const refutation = refute(bundled.get(name)!, exhaustive(n, 2));
    expect(refutation).toMatchObject({
      kind: 'proven',
      coverage: { kind: 'merged' },
      executions: countCanonical({ n, f: 2, rounds: 3 }),
    });
  },
);

/** The simplest counterexample with n=4, f=2, and what it breaks. */
const WRONG = [
  ['own-value', '1110', 'agreement'],
  ['majority', '0011 p0@1-p2', 'agreement'],
  ['stale-floodset', '0111 p0@1:p1 p1@2:p2', 'agreement'],
  ['forgetful-floodset', '1101 p0@1- p1@1-', 'agreement'],
  ['own-tie-break', '0011', 'agreement'],
  ['hasty-floodset', '0111 p0@1-p2', 'agreement'],
  ['silent-decider', '0111 p0@1:p3 p3@3:p2', 'agreement'],
  ['absent-is-zero', '1111 p0@1', 'validity'],
  ['waits-for-all', '1111 p0@1', 'termination'],
] as const;

test.each(WRONG)(
  'the algorithm %s is refuted by the execution %s, which violates %s',
  (name, execution, property) => {
    expect(simplest(refute(bundled.get(name)!, exhaustive(4, 2)))).toEqual([execution, property]);
  },
);

const COMMIT = ['two-phase-commit', 'three-phase-commit'];

test('two-phase commit blocks if its coordinator crashes, but three-phase does not', () => {
  const judge = (name: string) =>
    simplest(
      refute(bundled.get(name)!, { ...exhaustive(4, 2, STANDARD_PROPERTIES), validity: 'commit' }),
    );
  expect(COMMIT.map(judge)).toEqual([['1111 p0@1-', 'termination'], ['proven']]);
});

test.each([[5, 2, 2], ...largest([7, 4, 2], [7, 3, 3])] as const)(
  'with n=%i, f=%i FloodMin solves k-set agreement for k=%i in ⌊f/k⌋+1 rounds, and not in fewer',
  (n, f, agreement) => {
    const rounds = Math.floor(f / agreement) + 1;
    const judge = (request: Request) =>
      refute(floodmin, { ...request, agreement, shrinkLimit: 0 }).kind;
    expect([
      judge({ ...exhaustive(n, f), rounds }),
      judge({ ...exhaustive(n, f), rounds: rounds - 1 }),
      judge(byProof(n, f, rounds - 1)),
    ]).toEqual(['proven', 'refuted', 'refuted']);
  },
);

test.each([1, 2, 3, 10])('a handshake of %i rounds fails if its last message is lost', (rounds) => {
  const generals = { n: 2, f: 1, rounds, failures: 'message-loss' } as const;
  const requests: readonly Request[] = [
    generals,
    { ...generals, validity: 'commit', method: { kind: 'exhaustive' } },
    { ...generals, validity: 'commit', method: { kind: 'random' } },
  ];
  for (const request of requests)
    expect(simplest(refute(bundled.get('handshake')!, request))).toEqual([
      expect.stringMatching(`^11 p[01]/${rounds}(-p[01])?$`),
      'agreement',
    ]);
});

test.each([0, 1, 2, 3])(
  'with %i rounds, each execution makes the random-threshold algorithm fail ' +
    'for exactly one threshold',
  (rounds) => {
    const model = { n: 2, f: 1, rounds, failures: 'message-loss' } as const;
    const algorithm = bundled.get('random-threshold')!;
    const thresholds = 2 * 3 ** rounds + 1;
    const fixed = Array.from(
      { length: thresholds },
      (_, i): Algorithm => ({
        ...algorithm,
        init: (p, n, f, input) => algorithm.init(p, n, f, input, (i + 0.5) / thresholds),
      }),
    );
    const weak = { ...CONSENSUS, validity: 'weak' } as const;
    for (const it of everyLoss(model))
      expect(fixed.filter((one) => isBroken(it, run(one, it, model), weak))).toHaveLength(1);
  },
);

const BYZANTINE = [
  ['phase-king', 5, 'proven'],
  ['phase-king', 4, 'refuted'],
  ['phase-king-3', 4, 'proven'],
  ['eig-majority', 4, 'proven'],
  ['short-phase-king', 5, 'refuted'],
  ['stubborn-phase-king', 5, 'refuted'],
] as const;

test.each(BYZANTINE)(
  'the algorithm %s with n=%i and one Byzantine process gets the verdict %s',
  (name, n, kind) => {
    expect(refute(bundled.get(name)!, { n, f: 1, failures: 'byzantine' }).kind).toBe(kind);
  },
);

test.each(BYZANTINE.filter(([, , kind]) => kind === 'proven'))(
  '%s tolerates malformed messages',
  (name, n) => {
    const byzantineMessages = () => [2, null, 'x', { length: 1 }, [], [7, [1], 1, 1]];
    const algorithm = { ...bundled.get(name)!, byzantineMessages };
    expect(refute(algorithm, { n, f: 1, failures: 'byzantine' }).kind).toBe('proven');
  },
);

const BROADCAST = [
  ['oral-messages', 4, 1, false, 'proven'],
  ['oral-messages', 5, 1, false, 'proven'],
  ['oral-messages', 3, 1, false, 'refuted'],
  ['oral-messages', 6, 2, false, 'refuted'],
  ['dolev-strong', 3, 1, true, 'proven'],
  ['dolev-strong', 5, 1, true, 'proven'],
  ['dolev-strong', 3, 1, false, 'refuted'],
  ['lenient-dolev-strong', 3, 1, true, 'refuted'],
  ...largest(['lenient-dolev-strong', 7, 4, true, 'refuted']),
] as const;

test.each(BROADCAST)(
  'the broadcast algorithm %s with n=%i, f=%i and signatures=%s gets the verdict %s',
  (name, n, f, signatures, kind) => {
    const request = { n, f, failures: 'byzantine', validity: 'sender', signatures } as const;
    // The correct ones must also cope with damaged messages.
    const forge = n > 4 ? 'well-formed' : 'malformed';
    const found = refute(bundled.get(name)!, { ...request, forge });
    expect([found.kind, 'malformed' in found]).toEqual([kind, false]);
  },
);

test.each([
  ['oral-messages', 7, 2, false],
  ['dolev-strong', 5, 3, true],
])('%s survives random attacks with n=%i, f=%i', (name, n, f, signatures) => {
  const setting = {
    failures: 'byzantine',
    validity: 'sender',
    forge: 'malformed',
    signatures,
  } as const;
  expect(refute(bundled.get(name)!, { ...random(n, f, 1, 300), ...setting }).kind).toBe(
    'not-found',
  );
});

test('EIG with majorities survives random attacks by two Byzantine processes', () => {
  const request = { ...random(7, 2, 1, 40), failures: 'byzantine' } as const;
  expect(refute(bundled.get('eig-majority')!, request).kind).toBe('not-found');
});

test('every bundled algorithm is tested here, or with the known results of solve', () => {
  const names = new Set([...WRONG, ...BYZANTINE, ...BROADCAST].map(([name]) => name));
  const others = [...RIGHT, ...COMMIT, 'handshake', 'random-threshold', ...KNOWN_ALGORITHMS];
  expect(new Set(bundled.keys())).toEqual(new Set([...names, ...others]));
});

test('early-deciding FloodSet violates uniform agreement', () => {
  const refutation = refute(bundled.get('early-floodset')!, exhaustive(4, 2, ['uniform']));
  expect(simplest(refutation)).toEqual(['0111 p0@1:p1 p1@2', 'uniform']);
});

test.each([...RIGHT, 'stale-floodset', 'hasty-floodset', 'silent-decider', 'waits-for-all'])(
  '%s is refuted by the lower-bound chain if it runs only f rounds',
  (name) => {
    expect(refute(bundled.get(name)!, byProof(5, 3, 3)).kind).toBe('refuted');
  },
);

test.each(['own-value', 'majority'])('%s has too few rounds, so the chain refutes it', (name) => {
  expect(refute(bundled.get(name)!, byProof(3, 1)).kind).toBe('refuted');
});

function simplest(refutation: Refutation): readonly string[] {
  if (refutation.kind !== 'refuted') return [refutation.kind];
  const { execution, violation } = refutation.shrunk.counterexample;
  return [formatExecution(execution), violation.property];
}
