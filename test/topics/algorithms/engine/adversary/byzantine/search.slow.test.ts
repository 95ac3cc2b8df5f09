import { describe, expect, test } from 'vitest';
import type { Execution } from '../../../../../../src/kernel/model/execution.js';
import { forgeriesIn } from '../../../../../../src/model/failures/adversary.js';
import { faultyIn, upToRound } from '../../../../../../src/model/failures/omissions.js';
import {
  formatExecution,
  parseByzantineExecution,
} from '../../../../../../src/model/notation/notation.js';
import { runToEnd } from '../../../../../../src/support/work.js';
import {
  type Algorithm,
  always,
  type Summary,
  sometimes,
} from '../../../../../../src/topics/algorithms/algorithm/algorithm.js';
import { outcomeOf } from '../../../../../../src/topics/algorithms/algorithm/fault.js';
import {
  counterexample,
  summaryOf,
} from '../../../../../../src/topics/algorithms/algorithm/property.js';
import { modelWith } from '../../../../../../src/topics/algorithms/algorithm/setting-model.js';
import { failureAfter } from '../../../../../../src/topics/algorithms/analyses/failure-after.js';
import type { Request } from '../../../../../../src/topics/algorithms/analyses/plan/request.js';
import { refute } from '../../../../../../src/topics/algorithms/analyses/refute.js';
import { randomAttacks } from '../../../../../../src/topics/algorithms/engine/adversary/byzantine/random-attacks.js';
import { problemFor } from '../../../../../../src/topics/algorithms/engine/adversary/problem.js';
import { shrink } from '../../../../../../src/topics/algorithms/engine/counterexample/shrink.js';
import { Simulator } from '../../../../../../src/topics/algorithms/engine/runtime/simulator/simulator.js';
import { limitsFor } from '../../../../../../src/topics/algorithms/engine/search/extent.js';
import { sampled } from '../../../../../law.js';
import { exhausting } from '../../search/by-tables.js';
import { generated, type KingState, king } from './algorithms.js';
import { NAIVE_PROPERTIES, naiveResults } from './oracle.js';

function simulatorOf(algorithm: Algorithm, n: number, f: number, values = 2): Simulator {
  const model = modelWith(
    { n, f, values, failures: 'byzantine', forge: 'own' },
    algorithm.rounds(n, f),
  );
  return new Simulator(algorithm, model, undefined, {});
}

function parsed(text: string): Execution {
  const notation = parseByzantineExecution(text);
  if (!('execution' in notation)) throw new Error(`could not parse ${text}`);
  return notation.execution;
}

function judged(algorithm: Algorithm, n: number, f: number, more: Partial<Request> = {}) {
  const method = { kind: 'exhaustive' } as const;
  return refute(algorithm, { n, f, failures: 'byzantine', method, assumeStateless: true, ...more });
}

/** Compares the search with the oracle for each property. Returns how many properties hold. */
function compareWithOracle(seed: number): number {
  const { algorithm, n, f, values } = generated(seed);
  const simulator = simulatorOf(algorithm, n, f, values);
  const results = naiveResults(algorithm, n, f, values);
  const agreement = values - 1;
  let holding = 0;
  for (const [name, holds] of Object.entries({ ...NAIVE_PROPERTIES, ...algorithm.properties })) {
    const problem = problemFor(simulator, { properties: [name], agreement });
    const found = runToEnd(exhausting(simulator, problem, limitsFor()));
    const violating = results.filter((it) => !holds(it, agreement));
    expect(found.kind, `${name}, seed ${seed}`).toBe(violating.length > 0 ? 'violated' : 'passed');
    if (found.kind !== 'violated') {
      holding++;
      continue;
    }
    const fewest = Math.min(...violating.map((it) => it.isCorrect.filter((is) => !is).length));
    expect(faultyIn(found.counterexample.execution).size).toBe(fewest);
    const first = counterexample(
      outcomeOf(simulator.run(found.counterexample.execution)),
      problem,
    )!;
    for (const { execution } of [first, shrink(simulator, problem, first, 30).counterexample]) {
      const replayed = outcomeOf(simulator.run(parsed(formatExecution(execution))));
      expect(holds(summaryOf(replayed), agreement), `${name}, seed ${seed}`).toBe(false);
    }
  }
  const keyOf = (it: Summary) => JSON.stringify([it.inputs, it.decisions, it.isCorrect]);
  const possible = new Set(results.map(keyOf));
  const seen = new Set<string>();
  const collect = { name: 'collect', holds: (it: Summary) => seen.add(keyOf(it)).size > 0 };
  const collecting = { ...problemFor(simulator, {}), properties: [collect] };
  runToEnd(exhausting(simulator, collecting, limitsFor()));
  expect([...seen].sort(), `results, seed ${seed}`).toEqual([...possible].sort());
  const attacks = randomAttacks(simulator, seed);
  for (let i = 0; i < 6; i++) {
    const { execution, decisions } = outcomeOf(simulator.run(attacks.next().value));
    expect(possible.has(keyOf(summaryOf({ execution, decisions })))).toBe(true);
  }
  return holding;
}

test.each(sampled(Array.from({ length: 20 }, (_, i) => 25 * i)))(
  'if Byzantine processes send only what they could send when correct, the search matches ' +
    'brute force on 25 algorithms from seed %i',
  (first) => {
    const holding = Array.from({ length: 25 }, (_, i) => compareWithOracle(first + i));
    const share = holding.reduce((sum, it) => sum + it) / (4 * 25);
    expect(share).toBeGreaterThan(0.15);
    expect(share).toBeLessThan(0.85);
  },
);

describe('the exhaustive search', () => {
  test('proves phase king for n > 4f, without reporting a number of executions', () => {
    expect(judged(king, 5, 1)).toMatchObject({ kind: 'proven', executions: undefined });
    expect(judged(king, 4, 1).kind).toBe('refuted');
  });

  test('stops at its state limit', () => {
    const method = { kind: 'exhaustive', limit: 20 } as const;
    const expected = { kind: 'not-found', looked: { states: 20 } };
    expect(judged(king, 5, 1, { method })).toMatchObject(expected);
  });

  test('tries the messages from byzantineMessages, and rejects a result that is no list', () => {
    const trusting = { ...king, decide: ({ value }: KingState) => value % 2 };
    expect(judged({ ...trusting, byzantineMessages: () => [7] }, 5, 1).kind).toBe('refuted');
    expect(judged({ ...king, byzantineMessages: () => 7 as never }, 5, 1)).toMatchObject({
      fault: { code: 'algorithm.shape', reason: expect.stringMatching(/^byz.* returned 7$/) },
    });
  });

  test('reports an exception that only a rare forgery causes, with a small execution', () => {
    const touchy: Algorithm<string, number> = {
      name: 'touchy',
      rounds: () => 1,
      init: () => '',
      send: () => 0,
      receive(_state, _round, inbox) {
        if (inbox[0]?.message === 17 && inbox[1]?.message === 3) throw new Error('unexpected');
        return '';
      },
      decide: () => 0,
      byzantineMessages: (p) => (p < 2 ? [...Array(20).keys()] : []),
    };
    const found = judged(touchy, 3, 2, { properties: ['agreement'] });
    if (found.kind !== 'faulty' || found.fault.code !== 'algorithm.threw') throw found;
    expect(formatExecution(found.fault.execution)).toBe('111 p0*1:p2=17 p1*1:p2=3');
  });

  test('can refute, but never proves, an algorithm whose states cannot be compared', () => {
    const hiding = {
      ...king,
      init: (...given: Parameters<typeof king.init>) => new Proxy(king.init(...given), {}),
    };
    expect(judged(hiding, 5, 1)).toMatchObject({ fault: { code: 'algorithm.not-comparable' } });
    expect(judged(hiding, 4, 1).kind).toBe('refuted');
  });

  test('hides the states of Byzantine processes from checks, as a single execution does', () => {
    const checks = [
      always<KingState>(({ states, correct }) =>
        states.every((it, p) => (it !== undefined) === correct.includes(p)),
      ),
      sometimes(
        'outvoted',
        ({ inputs, correct }) => !correct.includes(4) && `${inputs}` === '0,1,0,0,1',
      ),
    ];
    expect(judged({ ...king, checks }, 5, 1)).toMatchObject({
      kind: 'proven',
      sometimes: [{ status: 'reached', execution: parsed('01001 p4*') }],
    });
    const simulator = simulatorOf(
      { ...king, checks: [always((it) => it.correct.length === 5)] },
      5,
      1,
    );
    const problem = problemFor(simulator, {});
    const found = runToEnd(exhausting(simulator, problem, limitsFor(1000)));
    if (found.kind !== 'violated') throw found;
    const outcome = outcomeOf(simulator.run(found.counterexample.execution));
    expect(counterexample(outcome, problem)?.violation).toMatchObject({ round: 0 });
  });

  test('finds the latest decision round for each number of Byzantine processes', () => {
    const eager: Algorithm<number, number> = {
      name: 'eager',
      early: true,
      rounds: () => 2,
      init: () => 0,
      send: () => 1,
      receive: (_state, round, inbox) => (round === 2 || inbox.length === 3 ? 1 : 0),
      decide: (isDone) => (isDone ? 0 : undefined),
    };
    expect(judged(eager, 4, 1, { properties: ['termination'], overview: true })).toMatchObject({
      lastDecisions: [1, 2],
      overview: { decisionRounds: { isSample: true } },
    });
  });
});

test.each([
  ['0000 p0*', 1, false],
  ['0000', 1, true],
  ['0000 p3*1=1', 1, false],
  ['0000 p0*1=1', 1, true],
  ['0000', 4, false],
])(
  'the search finds whether the execution "%s" can continue after round %i to a violation (%s)',
  (text, round, exists) => {
    const simulator = simulatorOf(king, 4, 1);
    const problem = problemFor(simulator, {});
    const found = runToEnd(failureAfter(simulator, problem, parsed(text), round));
    if (typeof found === 'string') return expect([found, exists]).toEqual(['none', false]);
    expect(exists).toBe(true);
    expect(counterexample(outcomeOf(simulator.run(found)), problem)).toBeDefined();
    expect(upToRound(found, round)).toEqual(parsed(text));
  },
);

describe('for large sizes', () => {
  test.each([
    ['n = 4f', 16, 4, 10],
    ['one phase too few', 17, 4, 8],
  ])('random attacks refute phase king with %s', (_, n, f, rounds) => {
    const method = { kind: 'random', limit: 300 } as const;
    const found = judged(king, n, f, { rounds, method, shrinkLimit: 0 });
    expect(found.kind).toBe('refuted');
  });

  test('shrinking is skipped if its limit is too low to make progress', () => {
    const found = judged(king, 24, 6, { method: { kind: 'random' }, shrinkLimit: 100 });
    expect(found).toMatchObject({ shrunk: { runs: 0, minimal: false } });
  });
});

test('every message of a shrunk counterexample is needed', () => {
  const found = judged(king, 8, 2, { method: { kind: 'random' } });
  if (found.kind !== 'refuted') throw found;
  const { execution, violation } = found.shrunk.counterexample;
  const simulator = simulatorOf(king, 8, 2);
  const problem = problemFor(simulator, { properties: [violation.property] });
  const forgeries = forgeriesIn(execution);
  expect(forgeries.length).toBeGreaterThan(0);
  for (const [i, forgery] of forgeries.entries())
    for (const to of forgery.peers) {
      const peers = forgery.peers.filter((it) => it !== to);
      const milder = { ...execution, omissions: forgeries.with(i, { ...forgery, peers }) };
      expect(counterexample(outcomeOf(simulator.run(milder)), problem)).toBeUndefined();
    }
});
