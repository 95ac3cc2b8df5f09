import { expect, test } from 'vitest';
import { runToEnd } from '../../../../../../src/support/work.js';
import type { Algorithm } from '../../../../../../src/topics/algorithms/algorithm/algorithm.js';
import { eigMajority } from '../../../../../../src/topics/algorithms/algorithm/bundled/byzantine/eig-majority.js';
import { modelWith } from '../../../../../../src/topics/algorithms/algorithm/setting-model.js';
import { StageRunner } from '../../../../../../src/topics/algorithms/analyses/stages/runner.js';
import { adapted } from '../../../../../../src/topics/algorithms/engine/runtime/guarded.js';
import { Simulator } from '../../../../../../src/topics/algorithms/engine/runtime/simulator/simulator.js';
import { limitsFor } from '../../../../../../src/topics/algorithms/engine/search/extent.js';
import type { EditBatch } from '../../../../../../src/topics/algorithms/engine/search/forgeries/edit-list.js';

const SETTING = { n: 4, f: 1, failures: 'byzantine', assumeStateless: true } as const;
const REQUEST = { ...SETTING, properties: ['termination'] };

/** The results of the search with whole messages, and of one with a batch of edits. */
function searched(algorithm: Algorithm, batch: EditBatch) {
  const model = modelWith(SETTING, algorithm.rounds(4, 1));
  const runner = new StageRunner(new Simulator(adapted(algorithm, {}), model), REQUEST);
  runToEnd(runner.run({ kind: 'load', mode: 'watched', known: {} }));
  const search = { kind: 'merged', tables: 'states', limits: limitsFor() } as const;
  const forgeries = { sources: 'whole', maxGrowth: 1 } as const;
  const whole = runToEnd(runner.run({ ...search, role: 'required', forgeries }));
  const stage = { ...search, role: 'edits', forgeries: { ...forgeries, batch } } as const;
  return { whole, edited: runToEnd(runner.run(stage)) };
}

/** A process never decides if it has received this message, which no correct process sends. */
function trusting(culprit: string): Algorithm {
  return {
    name: 'trusting',
    rounds: () => 3,
    init: (p, _n, _f, input) => ({ p, input, isFooled: false }),
    send: ({ p }, round) => (round === 1 ? [p, `from ${p}`] : 0),
    receive: (state, _round, inbox) => ({
      ...state,
      isFooled: state.isFooled || inbox.some(({ message }) => `${message}` === culprit),
    }),
    decide: ({ input, isFooled }) => (isFooled ? undefined : input),
  } satisfies Algorithm<{ p: number; input: number; isFooled: boolean }> as Algorithm;
}

test('even the smallest sample tries every edit, and costs less than every context', () => {
  const sample = searched(eigMajority as Algorithm, { kind: 'longer', sampleWork: 1 });
  const full = searched(eigMajority as Algorithm, { kind: 'longer' });
  const { byKind } = sample.whole.edits!;
  expect(byKind.longer).toBeGreaterThan(10);
  expect(sample.edited).toMatchObject({ kind: 'passed', sampledEdits: byKind.longer });
  expect(full.edited).toMatchObject({ kind: 'passed', sampledEdits: 0 });
  expect(sample.edited.work! - sample.whole.work!).toBeLessThan(
    (full.edited.work! - full.whole.work!) / 4,
  );
});

const EDITS = [0, 1, 2, 3].flatMap((p) => [1, 2, 3].map((d) => `${p},from ${(p + d) % 4}`));

test.each(EDITS)('a sample follows the edit [%s] to a decision two rounds later', (culprit) => {
  const { whole, edited } = searched(trusting(culprit), { kind: 'replaced', sampleWork: 1 });
  expect(whole.kind).toBe('passed');
  expect(edited).toMatchObject({
    kind: 'violated',
    counterexample: { violation: { property: 'termination' } },
  });
});
