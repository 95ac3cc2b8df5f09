import fc from 'fast-check';
import { expect, test } from 'vitest';
import { similarity } from '../../../../../src/kernel/chain/similarity.js';
import { at } from '../../../../../src/similarity/chain/chain.js';
import { length } from '../../../../../src/similarity/chain/derivation.js';
import { textbook } from '../../../../../src/similarity/generate/textbook.js';
import { floodset } from '../../../../../src/topics/algorithms/algorithm/bundled/crash/floodset.js';
import {
  CONSENSUS,
  type Counterexample,
} from '../../../../../src/topics/algorithms/algorithm/property.js';
import type {
  Refutation,
  Refuted,
} from '../../../../../src/topics/algorithms/analyses/plan/refutation.js';
import { refute } from '../../../../../src/topics/algorithms/analyses/refute.js';
import { draws, premise, slowLaw, slowTest } from '../../../../law.js';
import { simulate } from '../../../../oracle/simulator.js';
import { aDraw, aProvableModel, asModule, type Drawn, drawn } from '../drawn.js';
import { byProof } from '../request.js';

function refuted(refutation: Refutation): Refuted {
  if (refutation.kind !== 'refuted') throw new Error(`not refuted: ${JSON.stringify(refutation)}`);
  return refutation;
}

/**
 * What the naive simulator makes of a counterexample: the decisions of the correct processes,
 * judged from the words of the definition.
 */
function naively(
  algorithm: Drawn,
  { execution, violation }: Counterexample,
  rounds: number,
): boolean {
  const faulty = execution.crashes.map(({ process }) => process);
  const decisions = simulate(algorithm, execution, rounds);
  const among = [...decisions.keys()].filter((p) => !faulty.includes(p)).map((p) => decisions[p]);
  switch (violation.property) {
    case 'termination':
      return among.includes(undefined);
    case 'agreement':
      return among.includes(0) && among.includes(1);
    default:
      return among.some((value) => value !== undefined && !execution.inputs.includes(value));
  }
}

slowLaw([fc.record({ draw: aDraw, model: aProvableModel })], { numRuns: draws(300) })(
  'every deterministic algorithm that takes at most min(f, n−2) rounds is refuted, and ' +
    'an independent simulator confirms the counterexample',
  ({ draw, model }) => {
    const algorithm = drawn(draw);
    const { counterexample, shrunk } = refuted(
      refute(asModule(algorithm, model.rounds), byProof(model.n, model.f)),
    );
    expect(naively(algorithm, counterexample, model.rounds)).toBe(true);
    expect(shrunk.counterexample.violation.property).toBe(counterexample.violation.property);
    expect(naively(algorithm, shrunk.counterexample, model.rounds)).toBe(true);
  },
);

slowLaw([fc.record({ draw: aDraw, model: aProvableModel })], { numRuns: draws(100) })(
  'binary search along the chain ends at a link across which some correct process ' +
    'keeps its view and decision',
  ({ draw, model }) => {
    const chain = textbook(model);
    const links = length(chain.derivation);
    const { found, runs } = refuted(
      refute(asModule(drawn(draw), model.rounds), byProof(model.n, model.f)),
    );
    expect(runs).toBeLessThanOrEqual(Math.ceil(Math.log2(Number(links))) + 2);
    premise(found.method === 'proof' && found.tipping !== undefined);
    if (found.method !== 'proof' || found.tipping === undefined) return;
    const { index, before, after, witness } = found.tipping;
    expect(found.tipping.links).toBe(links);
    expect([before.execution, after.execution]).toEqual(
      [at(chain, index - 1n), at(chain, index)].map((step) => step.execution),
    );
    const compared = similarity(model, before.execution, after.execution);
    expect(compared.kind === 'compared' && compared.witnesses).toContain(witness);
    expect(before.decisions[witness]).toEqual(after.decisions[witness]);
  },
);

test.each(Array.from({ length: 10 }, (_, i) => i + 3))(
  'FloodSet with only f rounds is refuted for n=%i',
  (n) => {
    const { counterexample, shrunk } = refuted(refute(floodset, byProof(n, n - 2, n - 2)));
    expect(counterexample.violation.property).toBe('agreement');
    expect(shrunk.minimal).toBe(true);
  },
);

test('the lower-bound proof does not refute an algorithm with more than min(f, n−2) rounds', () => {
  expect(refute(floodset, byProof(4, 2))).toEqual({
    kind: 'too-slow',
    algorithm: 'FloodSet',
    model: { n: 4, f: 2, rounds: 3 },
    problem: CONSENSUS,
    because: 'FloodSet takes 3 rounds for n=4, f=2 and the theorem covers at most min(f, n−2) = 2',
  });
  expect(refute(floodset, byProof(3, 2, 2)).kind).toBe('too-slow');
});

test('a validity violation is caught at the end of the chain where it occurs', () => {
  const zero = { ...floodset, rounds: () => 1, decide: () => 0 as const };
  const { found, runs, counterexample } = refuted(refute(zero, byProof(3, 1)));
  expect(found).toEqual({ method: 'proof', tipping: undefined });
  expect(runs).toBe(2);
  expect(counterexample.execution).toEqual({ inputs: [1, 1, 1], crashes: [] });
  expect(counterexample.violation).toEqual({
    property: 'validity',
    validity: 'proposed',
    process: 0,
    value: 0,
  });
});

slowTest('the smallest failing n is found on request', () => {
  const { smallest } = refuted(
    refute({ ...floodset, rounds: (_n, f) => f }, { ...byProof(5, 3), smallest: true }),
  );
  expect(smallest).toMatchObject({ kind: 'refuted', model: { n: 3, f: 1, rounds: 1 } });
  expect(refuted(refute(floodset, { ...byProof(5, 3, 3), smallest: true })).smallest).toBe('none');
});

test('an out-of-range model and non-integer rounds are rejected', () => {
  expect(refute(floodset, byProof(0, 0))).toEqual({
    kind: 'no-model',
    fault: { code: 'model.processes', path: ['n'], found: 0 },
  });
  const faulty = refute({ ...floodset, rounds: () => 1.5 }, byProof(3, 1));
  expect(faulty).toEqual({ kind: 'faulty', fault: { code: 'algorithm.rounds', found: '1.5' } });
});
