import { expect, test } from 'vitest';
import { adversaryOf } from '../../../src/refute/adversary/adversaries.js';
import type { Algorithm, Summary } from '../../../src/refute/algorithm/algorithm.js';
import { outcomeOf } from '../../../src/refute/algorithm/fault.js';
import { summaryOf } from '../../../src/refute/algorithm/property.js';
import { bundled } from '../../../src/refute/bundled/bundled.js';
import { refute } from '../../../src/refute/refute.js';
import { Simulator } from '../../../src/refute/runtime/simulator/simulator.js';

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
