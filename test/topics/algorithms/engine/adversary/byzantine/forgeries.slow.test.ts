import fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  formatExecution,
  parseByzantineExecution,
} from '../../../../../../src/model/notation/notation.js';
import { runToEnd } from '../../../../../../src/support/work.js';
import type { Algorithm } from '../../../../../../src/topics/algorithms/algorithm/algorithm.js';
import { outcomeOf } from '../../../../../../src/topics/algorithms/algorithm/fault.js';
import { counterexample } from '../../../../../../src/topics/algorithms/algorithm/property.js';
import { modelWith } from '../../../../../../src/topics/algorithms/algorithm/setting-model.js';
import { randomAttacks } from '../../../../../../src/topics/algorithms/engine/adversary/byzantine/random-attacks.js';
import { problemFor } from '../../../../../../src/topics/algorithms/engine/adversary/problem.js';
import { guarded } from '../../../../../../src/topics/algorithms/engine/runtime/guarded.js';
import { Simulator } from '../../../../../../src/topics/algorithms/engine/runtime/simulator/simulator.js';
import { limitsFor } from '../../../../../../src/topics/algorithms/engine/search/extent.js';
import { IS_THOROUGH } from '../../../../../law.js';
import { exhausting } from '../../search/by-tables.js';
import { naiveVerdict, type OracleSetting } from './forgery-oracle.js';
import { kingVariant, signedVariant } from './variants.js';

/** Compares the search alone with the oracle, since random attacks would hide its misses. */
function compared(algorithm: Algorithm, setting: Omit<OracleSetting, 'messages'>): string {
  const expected = naiveVerdict(algorithm, { ...setting, messages: 'mixtures' });
  const model = modelWith(
    { ...setting, failures: 'byzantine' },
    algorithm.rounds(setting.n, setting.f),
  );
  const simulator = new Simulator(guarded(algorithm), model, undefined, {});
  const problem = problemFor(simulator, { validity: setting.signatures ? 'sender' : undefined });
  const found = runToEnd(exhausting(simulator, problem, limitsFor()));
  const { name } = algorithm;
  if (found.kind === 'passed') {
    const hasThrown = found.forgeries?.leftOut !== undefined;
    expect(expected, name).toEqual({ isBroken: false, fabricates: false, hasThrown });
    const attacks = randomAttacks(simulator, 1);
    for (let i = 0; i < 30; i++)
      expect(
        counterexample(outcomeOf(simulator.run(attacks.next().value)), problem),
        name,
      ).toBeUndefined();
    return hasThrown ? 'assumed' : 'proven';
  }
  const finding =
    found.kind === 'violated' ? found.counterexample : 'fault' in found && found.fault;
  if (!finding || !('execution' in finding)) throw new Error(`${name}: ${found.kind}`);
  const notation = parseByzantineExecution(formatExecution(finding.execution!));
  if (notation.kind !== 'parsed') throw new Error(`${name}: the execution cannot be read`);
  const trial = simulator.run(notation.execution);
  if (trial.kind === 'faulty') {
    expect([trial.fault.code, expected.fabricates], name).toEqual(['algorithm.signature', true]);
    return 'error';
  }
  // The search also tries one edit, which may put the sender's own name into a leader's message.
  const isBroken =
    expected.isBroken || naiveVerdict(algorithm, { ...setting, messages: 'renamed' }).isBroken;
  expect([counterexample(trial, problem) !== undefined, isBroken], name).toEqual([true, true]);
  return 'refuted';
}

/** Three fixed seeds give both verdicts for each protocol. In CI, each commit tries two more. */
const SEEDS = IS_THOROUGH
  ? [...Array(500).keys()]
  : [0, 2, 4, ...fc.sample(fc.noBias(fc.nat(499)), 2)];

test('the search agrees with a naive oracle on variants of phase king', () => {
  const verdicts = SEEDS.map((seed) => compared(kingVariant(seed), { n: 5, f: 1 }));
  expect(verdicts).toEqual(expect.arrayContaining(['proven', 'refuted']));
});

test('the search agrees with a naive oracle on variants of Dolev–Strong', () => {
  const verdicts = SEEDS.map((seed) => {
    const { algorithm, n, f } = signedVariant(seed);
    return compared(algorithm, { n, f, signatures: true });
  });
  expect(verdicts).toEqual(expect.arrayContaining(['proven', 'refuted']));
});

test('a variant that follows any self-declared king is refuted, but not by a mixture', () => {
  const [algorithm, size] = [kingVariant(150), { n: 5, f: 1 }];
  expect(naiveVerdict(algorithm, { ...size, messages: 'mixtures' }).isBroken).toBe(false);
  expect(compared(algorithm, size)).toBe('refuted');
});

test('some phase king variants fail only if a forgery copies or combines others’ messages', () => {
  const needed = new Set<string | undefined>();
  for (let seed = 0; !needed.has('whole') || !needed.has('mixtures'); seed++) {
    const breaks = (messages: OracleSetting['messages']) =>
      naiveVerdict(kingVariant(seed), { n: 5, f: 1, messages }).isBroken;
    needed.add((['own', 'whole', 'mixtures'] as const).find(breaks));
    expect(seed).toBeLessThan(50);
  }
});
