import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Execution } from '../../../../../src/kernel/model/execution.js';
import type { Model } from '../../../../../src/kernel/model/model.js';
import { PackedExecution } from '../../../../../src/kernel/model/packed-execution.js';
import { FAILURES } from '../../../../../src/model/failures/failure-kinds.js';
import type { Algorithm } from '../../../../../src/topics/algorithms/algorithm/algorithm.js';
import { floodmin } from '../../../../../src/topics/algorithms/algorithm/bundled/crash/floodmin.js';
import { hastyFloodset } from '../../../../../src/topics/algorithms/algorithm/bundled/incorrect/hasty-floodset.js';
import { AlgorithmFaultError } from '../../../../../src/topics/algorithms/algorithm/fault.js';
import { refute } from '../../../../../src/topics/algorithms/analyses/refute.js';
import { decisionComparer } from '../../../../../src/topics/algorithms/analyses/stages/one-by-one.js';
import { adversaryOf } from '../../../../../src/topics/algorithms/engine/adversary/adversaries.js';
import { randomExecutions } from '../../../../../src/topics/algorithms/engine/adversary/executions/random.js';
import { anExecution } from '../../../../arbitraries.js';
import { draws, largest, law, premise, slowTest } from '../../../../law.js';
import { Names, viewsOf } from '../../../../oracle/views.js';
import { aProvableModel } from '../drawn.js';
import { random } from '../request.js';

function first(count: number, model: Model, seed: number): Execution[] {
  const executions = randomExecutions(model, seed);
  return Array.from({ length: count }, () => executions.next().value);
}

const MODEL = { n: 5, f: 3, rounds: 4 };

test('the seed determines the random executions', () => {
  expect(first(20, MODEL, 7)).toEqual(first(20, MODEL, 7));
  expect(first(20, MODEL, 7)).not.toEqual(first(20, MODEL, 8));
});

test('a random search finds a common bug and reports how many executions it took', () => {
  const refutation = refute(hastyFloodset, random(5, 3, 42, 10_000));
  expect(refutation).toMatchObject({ kind: 'refuted', found: { method: 'random', seed: 42 } });
});

/** FloodSet that says nothing in its first round, and so wastes it. */
const idle: Algorithm<number, number> = {
  ...floodmin,
  send: (least, round) => (round === 1 ? undefined : least),
};

slowTest.each([[5, 3], [7, 5], [10, 8], ...largest([30, 28])] as const)(
  'a random search finds a bug that needs f crashes in f rounds: n=%i, f=%i',
  (n, f) => {
    const seeds = Array.from({ length: 10 }, (_, i) => i + 1);
    const verdicts = seeds.map(
      (seed) => refute(idle, { ...random(n, f, seed, 2000), shrinkLimit: 0 }).kind,
    );
    expect(verdicts).toEqual(seeds.map(() => 'refuted'));
  },
);

test.each([
  [5, 2, 2, 1],
  [7, 4, 2, 2],
  [7, 3, 3, 1],
])('a random search refutes FloodMin: n=%i, f=%i, k=%i, %i rounds', (n, f, agreement, rounds) => {
  const request = { ...random(n, f, 1, 2000), agreement, rounds, shrinkLimit: 0 };
  expect(refute(floodmin, request).kind).toBe('refuted');
});

const someExecutions = aProvableModel.chain((model) =>
  fc.record({
    model: fc.constant(model),
    executions: fc.array(anExecution(model), { minLength: 1, maxLength: 12 }),
    odd: fc.nat(),
  }),
);

law([someExecutions], { numRuns: draws(300) })(
  'an outcome is a fault exactly if a process decides differently on the same view',
  ({ model, executions, odd }) => {
    const [compare, names] = [decisionComparer(model), new Names()];
    const seen = new Map<number, number>();
    for (const execution of executions) {
      const views = viewsOf(execution, model.rounds, names).at(-1)!;
      const decisions = views.map((view, p) =>
        // A crashed process may have decided anything before.
        view === undefined
          ? { value: odd % 2, round: 0 }
          : { value: (view + (p === odd % 7 ? executions.indexOf(execution) : 0)) % 2, round: 1 },
      );
      const isOdd = views.some(
        (view, p) =>
          view !== undefined && (seen.get(view) ?? decisions[p]!.value) !== decisions[p]!.value,
      );
      const comparing = () => compare({ execution, decisions });
      if (premise(isOdd)) return expect(comparing).toThrow(AlgorithmFaultError);
      comparing();
      for (const [p, view] of views.entries())
        if (view !== undefined) seen.set(view, decisions[p]!.value);
    }
  },
);

slowTest.each(FAILURES)(
  'the listed executions with %s are valid and distinct, and match the computed count',
  (failures) => {
    const model = { n: 3, f: failures === 'general-omission' ? 1 : 2, rounds: 2, failures };
    const all = [...adversaryOf(model).all!.after({ inputs: [0, 0, 0], crashes: [] }, 0)];
    expect(all.filter((it) => new PackedExecution(model).load(it))).toEqual([]);
    expect(8n * BigInt(new Set(all.map((it) => JSON.stringify(it))).size)).toBe(
      adversaryOf(model).all!.count(),
    );
  },
);
