import { expect, test } from 'vitest';
import type {
  Algorithm,
  Summary,
} from '../../../../../src/topics/algorithms/algorithm/algorithm.js';
import { bundled } from '../../../../../src/topics/algorithms/algorithm/bundled/bundled.js';
import { outcomeOf } from '../../../../../src/topics/algorithms/algorithm/fault.js';
import { summaryOf } from '../../../../../src/topics/algorithms/algorithm/property.js';
import { refute } from '../../../../../src/topics/algorithms/analyses/refute.js';
import { adversaryOf } from '../../../../../src/topics/algorithms/engine/adversary/adversaries.js';
import { Simulator } from '../../../../../src/topics/algorithms/engine/runtime/simulator/simulator.js';

const keyOf = ({ inputs, decisions, decidedAfter, isCorrect }: Summary): string =>
  JSON.stringify([inputs, decisions, decidedAfter, isCorrect]);

test.each([
  { n: 3, f: 2, rounds: 3, failures: 'crash' },
  { n: 3, f: 1, rounds: 3, failures: 'send-omission' },
] as const)('a property sees the decision rounds of every execution ($failures)', (model) => {
  const early = bundled.get('early-floodset')!;
  const seen = new Set<string>();
  const algorithm: Algorithm = {
    ...early,
    properties: { records: (summary) => seen.add(keyOf(summary)).size > 0 },
  };
  const found = refute(algorithm, { ...model, properties: ['records'], assumeStateless: true });
  expect(found).toMatchObject({ kind: 'proven', coverage: { kind: 'merged' } });
  const simulator = new Simulator(early, model);
  const all = Array.from(adversaryOf(model).all!.list(), (execution) =>
    keyOf(summaryOf(outcomeOf(simulator.runOnce(execution)))),
  );
  expect([...seen].sort()).toEqual([...new Set(all)].sort());
});
