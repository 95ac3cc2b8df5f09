import { expect, test } from 'vitest';
import { unfold } from '../../../src/model/events/unfold.js';
import { view } from '../../../src/model/events/view.js';
import { anExecution, pairs, smallVariant } from '../../arbitraries.js';
import { draws, law } from '../../law.js';
import { x } from '../../notation.js';
import { sameView } from '../../oracle/same-view.js';
import { allProcesses, viewsOfBoth } from '../../oracle/similar.js';
import { runIn } from '../../topics/rollback-recovery/format/run-in.js';

law([pairs(smallVariant)], { numRuns: draws(500) })(
  'views computed from events are equal exactly if the full-information views are equal',
  (pair) => {
    const { model, a, b } = pair;
    const [last, lastInB] = viewsOfBoth(model, a, b).map((views) => views[model.rounds]!);
    const isAlive = (p: number) => last![p] !== undefined && lastInB![p] !== undefined;
    const [runA, runB] = [unfold(a, model.rounds), unfold(b, model.rounds)];
    for (const p of allProcesses(model).filter(isAlive))
      expect(sameView(runA, runB, p)).toBe(last![p] === lastInB![p]);
  },
);

law(
  [
    smallVariant.chain((model) =>
      anExecution(model).map((execution) => unfold(execution, model.rounds)),
    ),
  ],
  { numRuns: draws(100) },
)('every process has the same view in a run and in a copy of that run', (run) => {
  for (const p of run.events.keys()) expect(sameView(run, structuredClone(run), p)).toBe(true);
});

test('a view has no sends, checkpoints or crashes', async () => {
  const run = await runIn('p0: =0 a! b? . [] (0) x\np1: a? b!');
  expect(view(run, 0).map(({ kind }) => kind)).toEqual(['init', 'receive', 'compute', 'decide']);
});

test('the view of a process that is not in the run is empty', () => {
  expect(view(unfold(x('00'), 1), 2)).toEqual([]);
});

test('a message that is sent to a crashed process changes no view', () => {
  const [all, lost] = [unfold(x('000 p0@1 p1@1'), 1), unfold(x('000 p0@1:p1 p1@1'), 1)];
  expect([0, 1, 2].map((p) => sameView(all, lost, p))).toEqual([true, true, true]);
});

test('two views differ if only a message that another process received in round 1 differs', () => {
  const [a, b] = [unfold(x('0000 p0@1:p3 p3@2:p1'), 3), unfold(x('0000 p0@1 p3@2:p1'), 3)];
  expect([1, 2].map((p) => sameView(a, b, p))).toEqual([false, false]);
});

test.each([
  ['a!', '[] a!', true],
  ['a!', 'a! .', true],
  ['a!', '. a!', false],
  ['a!', '(0) a!', false],
  ['(0) a!', '(1) a!', false],
  ['(0) a!', '(0) a!', true],
  ['.@1 a!', '.@2 a!', false],
])(
  'a receiver’s view reflects only computation before the send ("%s" and "%s", same view: %s)',
  async (one, other, isSame) => {
    const telling = (events: string) => runIn(`p0: =0 ${events}\np1: =0 a?`);
    expect(sameView(await telling(one), await telling(other), 1)).toBe(isSame);
  },
);

test('receiving the same messages in a different order gives a different view', async () => {
  const inOrder = (events: string) => runIn(`p0: =0 a!\np1: =0 b!\np2: =0 ${events}`);
  expect(sameView(await inOrder('a? b?'), await inOrder('a? b?'), 2)).toBe(true);
  expect(sameView(await inOrder('a? b?'), await inOrder('b? a?'), 2)).toBe(false);
});
