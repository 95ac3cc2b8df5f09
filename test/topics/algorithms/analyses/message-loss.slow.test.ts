import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Execution } from '../../../../src/kernel/model/execution.js';
import type { Model } from '../../../../src/kernel/model/model.js';
import { PackedExecution } from '../../../../src/kernel/model/packed-execution.js';
import { formatExecution } from '../../../../src/model/notation/notation.js';
import type { Algorithm, Summary } from '../../../../src/topics/algorithms/algorithm/algorithm.js';
import { floodset } from '../../../../src/topics/algorithms/algorithm/bundled/crash/floodset.js';
import { handshake } from '../../../../src/topics/algorithms/algorithm/bundled/lost-messages/handshake.js';
import {
  CONSENSUS,
  type Problem,
  STANDARD_PROPERTIES,
  VALIDITIES,
} from '../../../../src/topics/algorithms/algorithm/property.js';
import { refute } from '../../../../src/topics/algorithms/analyses/refute.js';
import { randomExecutions } from '../../../../src/topics/algorithms/engine/adversary/executions/random.js';
import { executions } from '../../../../src/topics/algorithms/library/executions.js';
import { draws, largest, law, premise } from '../../../law.js';
import { everyLoss } from '../../../oracle/every-loss.js';
import { isBroken, run } from '../../../oracle/run.js';
import { exhaust } from '../engine/search/by-tables.js';
import { aDraw, inStyle } from '../engine/search/styles.js';

function lossy(size: string): Model {
  const [n, f, rounds] = size.split(' ').map(Number) as [number, number, number];
  return { n, f, rounds, failures: 'message-loss' };
}

function expectCounterexample(
  algorithm: Algorithm,
  execution: Execution,
  model: Model,
  problem: Problem,
): void {
  expect(new PackedExecution(model).load(execution)).toBeUndefined();
  expect(isBroken(execution, run(algorithm, execution, model), problem)).toBe(true);
}

const aModel = fc
  .constantFrom(
    '1 0 1',
    '2 0 2',
    '2 1 0',
    '2 1 3',
    '2 2 2',
    '3 2 1',
    ...largest('3 1 2', '3 6 1', '4 1 1'),
  )
  .map(lossy);

const aProblem = fc.record({
  properties: fc.subarray([...STANDARD_PROPERTIES], { minLength: 1, maxLength: 2 }),
  agreement: fc.constantFrom(1, 2),
  validity: fc.constantFrom(...VALIDITIES),
});

law([aDraw, aModel, aProblem], { numRuns: draws(300) })(
  'with message loss, the merged search gives the same verdict as running every execution',
  (draw, model, problem) => {
    const algorithm = inStyle(draw, model.rounds);
    const merged = exhaust(algorithm, model, problem);
    const isWrong = everyLoss(model).some((it) => isBroken(it, run(algorithm, it, model), problem));
    expect(merged.kind).toBe(isWrong ? 'violated' : 'passed');
    premise(merged.kind !== 'violated');
    if (merged.kind === 'violated')
      expectCounterexample(algorithm, merged.counterexample.execution, model, problem);
  },
);

law([aDraw, aModel], { numRuns: draws(100) })(
  'the search reaches the same inputs and decisions as running every pattern of losses',
  (draw, model) => {
    const algorithm = inStyle(draw, model.rounds);
    const noting = (seen: Set<string>): Problem => {
      const holds = ({ inputs, decisions, isMessageLost = false }: Summary) =>
        seen.add(`${inputs} ${decisions} ${isMessageLost}`).size > 0;
      return { ...CONSENSUS, properties: [{ name: 'noted', holds }] };
    };
    const [merged, naive] = [new Set<string>(), new Set<string>()];
    exhaust(algorithm, model, noting(merged));
    for (const it of everyLoss(model)) isBroken(it, run(algorithm, it, model), noting(naive));
    expect(merged).toEqual(naive);
  },
);

law(
  [
    aDraw,
    fc.constantFrom('2 1 5', '2 2 3', '3 2 3', '4 3 2').map(lossy),
    fc.constantFrom(...VALIDITIES),
  ],
  { numRuns: draws(100) },
)(
  'with f ≥ n−1 the chain refutes every algorithm, and random counterexamples are valid',
  (draw, model, validity) => {
    const algorithm = inStyle(draw, model.rounds);
    for (const method of [{ kind: 'proof' }, { kind: 'random', limit: 50 }] as const) {
      const found = refute(algorithm, { ...model, validity, method });
      if (found.kind === 'not-found' && method.kind === 'random') continue;
      if (found.kind !== 'refuted') throw new Error(JSON.stringify(found));
      for (const { execution } of [found.counterexample, found.shrunk.counterexample])
        expectCounterexample(algorithm, execution, model, { ...CONSENSUS, validity });
    }
  },
);

test.each(['2 1 1', '2 2 1', ...largest('2 1 2', '2 2 2', '3 2 1')])(
  'random sampling yields all executions of the model %s, and no others',
  (size) => {
    const model = lossy(size);
    const texts = (all: readonly Execution[]) => new Set(all.map((it) => formatExecution(it)));
    const random = randomExecutions(model, 1);
    const all = texts(everyLoss(model));
    const count = all.size < 20 ? 500 : 10_000;
    expect(texts(Array.from({ length: 3 * count }, () => random.next().value))).toEqual(all);
    expect(texts(fc.sample(executions(model), { numRuns: count, seed: 1 }))).toEqual(all);
  },
);

test.each([
  ['3 1 1', 'refuted'],
  ['3 1 2', 'proven'],
  ['4 2 2', 'refuted'],
  ['4 2 3', 'proven'],
  ['4 3 5', 'refuted'],
  ...largest(['4 3 40', 'refuted']),
] as const)('FloodSet with (n f rounds) = (%s) gets the verdict %s', (size, kind) =>
  expect(refute(floodset, lossy(size)).kind).toBe(kind),
);

test.each([
  ['commit', 'proven'],
  ['weak', 'proven'],
  ['proposed', 'refuted'],
] as const)(
  'with validity "%s", an algorithm that aborts after a lost message gets the verdict %s',
  (validity, kind) => {
    expect(
      refute(handshake, { ...lossy('2 1 3'), validity, properties: ['validity'] }),
    ).toMatchObject(kind === 'proven' ? { kind, coverage: { kind: 'merged' } } : { kind });
  },
);
