import { expect, test } from 'vitest';
import { FAILURES } from '../../../../src/model/failures/failure-kinds.js';
import {
  type Algorithm,
  type AlgorithmCheck,
  always,
  sometimes,
} from '../../../../src/topics/algorithms/algorithm/algorithm.js';
import { floodset } from '../../../../src/topics/algorithms/algorithm/bundled/crash/floodset.js';
import { refute } from '../../../../src/topics/algorithms/analyses/refute.js';
import { adversaryOf } from '../../../../src/topics/algorithms/engine/adversary/adversaries.js';
import { problemFor } from '../../../../src/topics/algorithms/engine/adversary/problem.js';
import { withChecks } from '../../../../src/topics/algorithms/engine/runtime/guarded.js';
import { observeRounds } from '../../../../src/topics/algorithms/engine/runtime/simulator/invariant.js';
import { Simulator } from '../../../../src/topics/algorithms/engine/runtime/simulator/simulator.js';
import { chooseAlgorithm } from '../../../../src/topics/algorithms/isolation/load/choose-algorithm.js';
import { exhaust } from '../engine/search/by-tables.js';
import { withPrivateFields, withSets } from './literature/flooding.js';

/** It treats processes alike and forgets much, so a search is tempted to merge. */
const summing: Algorithm<number, number> = {
  name: 'sum',
  early: true,
  rounds: () => 2,
  init: (_p, _n, _f, input) => input,
  send: (sum) => sum,
  receive: (sum, _round, inbox) => inbox.reduce((all, it) => all + it.message, sum) % 4,
  decide: (sum) => (sum > 1 ? sum % 2 : undefined),
};

const SMALL = { n: 3, f: 1 };

test.each(FAILURES)(
  'with %s failures, custom checks see the same states whether or not executions are merged',
  (failures) => {
    const model = { n: 3, f: failures === 'crash' ? 2 : 1, rounds: 2, failures };
    const simulator = new Simulator(summing, model);
    const seenIn = (execution: Parameters<Simulator['run']>[0]) => {
      const seen: string[] = [];
      observeRounds(simulator, execution, (_, snapshot) => seen.push(JSON.stringify(snapshot())));
      return seen;
    };
    const search = (holds: (seen: string) => boolean) => {
      const its = new Simulator(
        { ...summing, checks: [always((it) => holds(JSON.stringify(it)))] },
        model,
      );
      return exhaust(summing, model, problemFor(its, { properties: [] }));
    };
    const merged = new Set<string>();
    expect(search((it) => Boolean(merged.add(it))).kind).toBe('passed');
    expect([...merged].sort()).toEqual(
      [...new Set([...adversaryOf(model).all!.list()].flatMap(seenIn))].sort(),
    );
    for (const wanted of [...merged].filter((_, i) => i % Math.ceil(merged.size / 12) === 0)) {
      const found = search((it) => it !== wanted);
      expect(found.kind === 'violated' && seenIn(found.counterexample.execution)).toContain(wanted);
    }
  },
);

test.each(['exhaustive', 'random'] as const)(
  'the %s search finds an invariant that is violated for only one round',
  (kind) => {
    const checks = [
      always(() => true),
      always(
        ({ round, states, correct }) =>
          round === 0 || new Set(correct.map((p) => states[p])).size === 1 || 'they differ',
      ),
    ];
    expect(refute({ ...floodset, checks }, { ...SMALL, method: { kind } })).toMatchObject({
      shrunk: {
        counterexample: { violation: { name: 'invariant 2', round: 1, reason: 'they differ' } },
      },
    });
  },
);

test.each<Algorithm>([floodset, withPrivateFields])(
  '$name is proven only if each "sometimes" check holds in some execution',
  (algorithm) => {
    const lost = sometimes('lost', (it) => it.inputs[2] === 0 && it.decisions.includes(1));
    const split = sometimes('split', (it) => it.decisions.includes(0) && it.decisions.includes(1));
    expect(refute(withChecks(algorithm, [lost]), SMALL).kind).toBe('proven');
    expect(refute(withChecks(algorithm, [lost, split]), SMALL)).toMatchObject({
      kind: 'not-found',
      sometimes: [{ status: 'reached', execution: { inputs: [1, 1, 0] } }, { status: 'never' }],
    });
  },
);

test('a "sometimes" check that no sampled coin value satisfies is "not-seen", not "never"', () => {
  const checks = [0.25, 0.3].map((coin) => sometimes(`${coin}`, (it) => it.states[0] === coin));
  const algorithm = {
    ...summing,
    checks,
    usesCoin: true,
    init: (...its: unknown[]) => its[4] as number,
  };
  expect(refute(algorithm, { n: 1, f: 0, rounds: 0, properties: [] })).toMatchObject({
    sometimes: [{ status: 'reached', coin: 0.25 }, { status: 'not-seen' }],
  });
});

test.each<[string, unknown]>([
  ['returned undefined', always((() => undefined) as never)],
  ['threw TypeError', always<Set<number>>(({ states }) => states[0]!.size > 0)],
  [
    'modifies the states',
    always<Set<number>>(({ states: [own] }) => !own?.has(7) && own?.add(7) !== null),
  ],
  ['is not a check', () => true],
])('a check that %s gives no verdict', (words, check) => {
  const result = refute({ ...withSets, checks: [check as AlgorithmCheck] }, SMALL);
  expect(result.kind === 'faulty' && JSON.stringify(result.fault)).toContain(words);
});

const never = always(() => false);

test.each<[string, unknown]>([
  ['a list in the list', [[never]]],
  ['a set', new Set([never])],
  ['a function', () => [never]],
])('custom checks that are wrapped in %s are rejected, not skipped', (_, checks) => {
  const result = refute({ ...floodset, checks: checks as AlgorithmCheck[] }, SMALL);
  expect(result).toMatchObject({ fault: { code: 'algorithm.shape' } });
});

test('checks exported next to the algorithm are rejected, not skipped', () => {
  const checks = [never];
  const choose = (module: Record<string, unknown>) => chooseAlgorithm(module, undefined, './a.ts');
  expect(choose({ default: floodset, checks })).toHaveProperty('reason');
  expect(choose({ default: { ...floodset, checks }, checks })).toHaveProperty('algorithm');
  expect(choose({ ...floodset, checks })).toHaveProperty('algorithm.checks', checks);
  expect(choose({ default: floodset, checks: [1] })).toHaveProperty('algorithm');
});

test.each<[string, Record<string, unknown>, string]>([
  ['next to it', { mine: floodset, checks: [never] }, 'reason'],
  ['next to it, in an object', { mine: floodset, checks: { never } }, 'reason'],
  ['next to it in CommonJS', { default: { mine: floodset, checks: [never] } }, 'reason'],
  ['overridden', { mine: { ...floodset, checks: [] }, checks: [never] }, 'algorithm'],
  ['owned by another', { mine: floodset, default: { ...floodset, checks: [never] } }, 'algorithm'],
])(
  'exported checks are rejected only if they belong to no algorithm in the module: %s',
  (_, module, field) => {
    expect(chooseAlgorithm(module, 'mine', './a.ts')).toHaveProperty(field);
  },
);

test('a method of the algorithm that happens to be called checks is left alone', () => {
  const checks = (state: unknown) => state !== undefined;
  expect(refute({ ...floodset, checks: checks as never }, SMALL).kind).toBe('proven');
});
