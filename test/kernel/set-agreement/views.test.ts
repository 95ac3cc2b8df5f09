import { expect, test } from 'vitest';
import { similarity } from '../../../src/kernel/chain/similarity.js';
import type { Execution } from '../../../src/kernel/model/execution.js';
import type { Model } from '../../../src/kernel/model/model.js';
import { PackedExecution } from '../../../src/kernel/model/packed-execution.js';
import { Views } from '../../../src/kernel/set-agreement/views.js';
import { pairs, smallVariant } from '../../arbitraries.js';
import { draws, law, premise } from '../../law.js';
import { allProcesses } from '../../oracle/similar.js';
import { isCorrect, isUp } from '../../oracle/views.js';
import { spelled } from './spelled.js';

/** The views of several executions, numbered together. */
function numbered(model: Model, executions: readonly Execution[]) {
  const views = new Views();
  const pattern = new PackedExecution(model);
  const numbers = executions.map((execution) => {
    expect(pattern.load(execution)).toBeUndefined();
    return views.of(pattern, execution.inputs);
  });
  return { views, numbers };
}

law([pairs(smallVariant)], { numRuns: draws(1000) })(
  'a process that is correct in two executions has the same view number in both exactly if ' +
    'it cannot distinguish them',
  ({ model, a, b }) => {
    const compared = similarity(model, a, b);
    const { numbers } = numbered(model, [a, b]);
    const same = allProcesses(model).filter(
      (p) => isCorrect(a, p) && isCorrect(b, p) && numbers[0]![p] === numbers[1]![p],
    );
    premise(same.length > 0);
    expect(compared).toMatchObject({ kind: 'compared', witnesses: same });
  },
);

law([pairs(smallVariant)], { numRuns: draws(500) })(
  'a view records its process and the inputs it has heard of; a crashed process has no view',
  ({ model, a, b }) => {
    const { views, numbers } = numbered(model, [a, b]);
    for (const [i, execution] of [a, b].entries()) {
      const up = allProcesses(model).filter((p) => isUp(execution, p, model.rounds));
      expect(allProcesses(model).filter((p) => numbers[i]![p] !== undefined)).toEqual(up);
      const { simplices, knows } = spelled([{ execution, processes: up }], model.rounds);
      for (const [j, p] of up.entries()) {
        const number = numbers[i]![p]!;
        expect(views.process[number]).toBe(p);
        expect(views.knows[number]).toBe(
          knows.get(simplices[0]![j]!)!.reduce((set, value) => set | (1 << value), 0),
        );
      }
    }
  },
);

test('a repeated execution adds no new views, and no two processes share a view', () => {
  const execution: Execution = {
    inputs: [0, 0, 0],
    crashes: [{ process: 2, round: 2, reaches: [0] }],
  };
  const { views, numbers } = numbered({ n: 3, f: 1, rounds: 2 }, [
    execution,
    structuredClone(execution),
  ]);
  expect(numbers[1]).toEqual(numbers[0]);
  expect(new Set(numbers[0]).size).toBe(3);
  expect(views.count).toBe(3 + 3 + 2);
});

test('views stay distinct when their digits coincide, as for p1 with p12 and p11 with p2', () => {
  const alone = (a: number, b: number): Execution => ({
    inputs: new Array(13).fill(0),
    crashes: allProcesses(model).flatMap((process) =>
      process === a || process === b ? [] : [{ process, round: 1, reaches: [] }],
    ),
  });
  const model: Model = { n: 13, f: 11, rounds: 1 };
  const { views, numbers } = numbered(model, [alone(1, 12), alone(11, 2)]);
  expect(views.process[numbers[0]![1]!]).toBe(1);
  expect(views.process[numbers[1]![11]!]).toBe(11);
});
