import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Algorithm } from '../../../../src/topics/algorithms/algorithm/algorithm.js';
import { floodset } from '../../../../src/topics/algorithms/algorithm/bundled/crash/floodset.js';
import { diagnose } from '../../../../src/topics/algorithms/algorithm/diagnose.js';
import { explainViolation } from '../../../../src/topics/algorithms/analyses/explanation.js';
import { refute } from '../../../../src/topics/algorithms/analyses/refute.js';
import { replay } from '../../../../src/topics/algorithms/analyses/replay.js';
import {
  reproductionOf,
  runCommand,
} from '../../../../src/topics/algorithms/report/refute/reproduce.js';
import { draws, premise, slowLaw, slowTest } from '../../../law.js';
import { x } from '../../../notation.js';

/** FloodSet, but it decides `names[v]()` instead of v. */
function renamed(...names: (() => unknown)[]): Algorithm<unknown, unknown, unknown> {
  const plain: Algorithm = floodset;
  const { name, rounds, init, send, receive, decide } = plain;
  const properties = { anything: () => true };
  return { name, rounds, init, send, receive, properties, decide: (it) => names[decide(it)!]!() };
}

const properties = ['agreement', 'uniform', 'termination', 'anything'];
const VALUES = [0, '0', 2, 0.5, null, 'null', Number.NaN, false, '', [], {}, [null], [undefined]];
const anIndex = fc.nat(VALUES.length - 1);

slowLaw([anIndex, anIndex, fc.constantFrom(1, 2)], { numRuns: draws(100) })(
  'replacing the decisions 0 and 1 with any two distinct values leaves the verdict unchanged',
  (i, j, rounds) => {
    const [zero, one] = [VALUES[i], VALUES[j]];
    const algorithm = renamed(
      () => structuredClone(zero),
      () => structuredClone(one),
    );
    const result = refute(algorithm, { n: 3, f: 1, rounds, properties, assumeStateless: true });
    expect(result.kind).toBe(rounds === 1 && i !== j ? 'refuted' : 'proven');
    premise(result.kind === 'proven');
    if (result.kind === 'proven') expect(result.coverage.kind).toBe('merged');
  },
);

slowTest('the order of fields and the sign of zero do not distinguish decisions', () => {
  const algorithm = renamed(
    () => ({ a: 0, b: 1 }),
    () => ({ b: 1, a: -0 }),
  );
  expect(refute(algorithm, { n: 3, f: 1, rounds: 1, properties }).kind).toBe('proven');
});

test('deciding a non-input string is reported with escapes and a command to reproduce it', () => {
  const algorithm = renamed(
    () => 'sender\u001b faulty',
    () => 1,
  );
  const result = refute(algorithm, { n: 3, f: 1, properties: ['validity', 'anything'] });
  if (result.kind !== 'refuted') throw new Error(result.kind);
  expect(explainViolation(result.counterexample)).toContain(
    "decides 'sender\\u001b faulty', which",
  );
  expect(runCommand('./a.mjs', reproductionOf({}, result), undefined)).toContain(
    '--property validity --property anything',
  );
});

test('replaying a counterexample with string decisions needs only its execution and model', () => {
  const algorithm = renamed(
    () => 'no',
    () => 'yes',
  );
  const result = refute(algorithm, { n: 3, f: 1, rounds: 1, properties });
  if (result.kind !== 'refuted') throw new Error(result.kind);
  const { execution, decisions } = result.counterexample;
  expect(replay(algorithm, execution, result.model)).toMatchObject({ outcome: { decisions } });
});

test.each([
  ['a string without a custom property', 'yes', ['agreement']],
  ['a Set', new Set(), properties],
])('deciding %s is an error', (_, value, selected) => {
  const result = replay(
    renamed(() => value),
    x('000'),
    { f: 1, properties: selected },
  );
  expect(result).toMatchObject({ fault: { code: 'algorithm.decision' } });
});

test('the hint for an invalid decision in atomic commit names its two values', () => {
  const result = replay(
    renamed(() => 'no'),
    x('000'),
    { f: 1, validity: 'commit', properties: ['agreement'] },
  );
  expect(result.kind === 'faulty' && diagnose(result.fault).hint).toMatch(/"commit".*"abort"/);
});
