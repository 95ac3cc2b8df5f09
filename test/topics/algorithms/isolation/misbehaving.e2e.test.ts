import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runToEnd } from '../../../../src/support/work.js';
import type { Algorithm } from '../../../../src/topics/algorithms/algorithm/algorithm.js';
import { CONSENSUS } from '../../../../src/topics/algorithms/algorithm/property.js';
import type { Method } from '../../../../src/topics/algorithms/analyses/plan/request.js';
import { guarded } from '../../../../src/topics/algorithms/engine/runtime/guarded.js';
import { refuteIsolated } from '../../../../src/topics/algorithms/isolation/isolate.js';
import { performConfirmed } from '../../../../src/topics/algorithms/isolation/job/confirm.js';
import { jobSteps } from '../../../../src/topics/algorithms/isolation/job/run-job.js';
import type { TaskResult } from '../../../../src/topics/algorithms/isolation/job/task.js';
import { sharedFolder } from '../../../folder.js';
import { draws } from '../../../law.js';
import { everyExecution } from '../../../oracle/enumerate.js';
import { inOwnInstances } from '../../../oracle/own-instances.js';
import { isBroken, run } from '../../../oracle/run.js';
import { exhaustive } from '../analyses/request.js';
import { loaderOf, MISBEHAVING, type Misbehaving, sourceOf } from './misbehaving.js';

const METHODS: readonly Method[] = [
  { kind: 'exhaustive' },
  { kind: 'random', limit: draws(400), seed: 1 },
  { kind: 'proof' },
];

const LIMITS = { timeout: 60_000, memory: 512 };

/** What the refuter answers, if each task loads the module anew. */
function answerTo(load: () => Algorithm, method: Method): Promise<TaskResult> {
  const job = { kind: 'refute', setting: { n: 3, f: 1, method } } as const;
  return performConfirmed({ reference: '', directory: '', job }, LIMITS, async (task) =>
    runToEnd(jobSteps(guarded(load(), load), task.job)),
  );
}

function nameOf(answer: TaskResult): string {
  return answer.kind === 'faulty' ? answer.fault.code : answer.kind;
}

test.each(MISBEHAVING)('a misbehaving algorithm gets no wrong verdict: $name', async (it) => {
  const load = loaderOf(it) as (globals?: object) => Algorithm;
  const model = { n: 3, f: 1, rounds: load().rounds(3, 1) };
  const oracle = inOwnInstances(() => load({})) as Algorithm;
  const breaks = (execution: Parameters<typeof run>[1]) =>
    isBroken(execution, run(oracle, execution, model), CONSENSUS);
  const answers = await Promise.all(METHODS.map((method) => answerTo(load, method)));
  for (const answer of answers) {
    if (answer.kind === 'proven')
      expect([model.rounds, everyExecution(model).filter(breaks)]).toEqual([2, []]);
    if (answer.kind === 'refuted')
      expect(
        [answer.counterexample, answer.shrunk.counterexample].map((its) => breaks(its.execution)),
      ).toEqual([true, true]);
  }
  expect(nameOf(answers[0]!)).toBe(it.answer);
});

const directory = sharedFolder();

test.each([
  // In sloppy mode the write to the frozen message would be lost.
  ['a message that is adopted as the state', 'cjs'],
  ['one default set for all', 'mjs'],
  ['one state for all processes', 'js'],
  ['a cache by process', 'cjs'],
  ['a counter that counts to 1000', 'ts'],
  ['a board of inputs, cleared by p0', 'cts'],
  ['an inbox that is sorted in place', 'js'],
  ['whom it could send to', 'ts'],
  ['messages told apart by identity', 'mjs'],
  ['private fields', 'cts'],
] as const)('the misbehaviour "%s" causes no wrong verdict in a .%s file', async (name, ending) => {
  const it = MISBEHAVING.find((other) => other.name === name) as Misbehaving;
  const reference = `./${name.replaceAll(/\W/g, '-')}.${ending}`;
  await writeFile(join(directory, reference), sourceOf(it, ending));
  const answer = await refuteIsolated(reference, directory, exhaustive(3, 1), LIMITS);
  expect(nameOf(answer)).toBe(it.answer);
});
