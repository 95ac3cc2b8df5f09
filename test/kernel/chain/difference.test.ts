import { expect, test } from 'vitest';
import { Difference } from '../../../src/kernel/chain/difference.js';
import type { Execution } from '../../../src/kernel/model/execution.js';
import type { Model } from '../../../src/kernel/model/model.js';
import { PackedExecution } from '../../../src/kernel/model/packed-execution.js';
import { anyVariant, pairs } from '../../arbitraries.js';
import { draws, law } from '../../law.js';
import { x } from '../../notation.js';
import { witnessesOf } from '../../oracle/similar.js';

function lowestWitness(model: Model, a: Execution, b: Execution): number | undefined {
  const [first, second, difference] = [
    new PackedExecution(model),
    new PackedExecution(model),
    new Difference(model),
  ];
  expect([first.load(a), second.load(b)]).toEqual([undefined, undefined]);
  difference.propagate(first, second);
  return difference.witness(first, second);
}

law([pairs(anyVariant)], { numRuns: draws(500) })(
  'the checker finds the lowest-numbered witness that the definition of similarity allows',
  ({ model, a, b }) => {
    expect(lowestWitness(model, a, b)).toBe(witnessesOf(model, a, b)[0]);
  },
);

test.each([1, 30, 31, 32, 33, 62, 63, 64, 98])(
  'with 100 processes, if p1 to p%i miss a message, the next process is the witness',
  (last) => {
    const missing = Array.from({ length: last }, (_, i) => `p${i + 1}`).join();
    const zeros = '0'.repeat(100);
    expect(
      lowestWitness({ n: 100, f: 1, rounds: 1 }, x(zeros), x(`${zeros} p0@1-${missing}`)),
    ).toBe(last + 1);
  },
);
