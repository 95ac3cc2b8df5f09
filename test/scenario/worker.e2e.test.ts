import fc from 'fast-check';
import { afterAll, expect, test } from 'vitest';
import { ScenarioWorker } from '../../src/app/cli/scenarios/worker/worker.js';
import type { PipelineRunner } from '../../src/scenario/replay/pipeline.js';
import { replay } from '../../src/scenario/replay/replay.js';
import { emptyFolder, writerIn } from '../folder.js';
import { sampled } from '../law.js';
import { BUNDLED_SCENARIOS } from './bundled.js';
import { plannedOf } from './results.js';

const folder = emptyFolder();
const write = writerIn(folder);

// All tests share this worker, so each also shows that the one before it has left nothing behind.
const worker = new ScenarioWorker();
afterAll(() => worker.stop());
const { signal } = new AbortController();

function runnerFor(seconds: number): PipelineRunner {
  return { parallelism: 1, run: (pipeline) => worker.run(pipeline, seconds, signal) };
}

function outcomeOf(run: string, { seconds = 600, isTrusted = true } = {}) {
  const planned = plannedOf({ run }, { directory: folder });
  return replay({ ...planned, manifest: `${folder}/scenario.json`, isTrusted }, runnerFor(seconds));
}

async function expectWorkerToAnswer(): Promise<void> {
  expect((await outcomeOf('check -n 3 -f 1')).result?.stdout).toContain('accepted');
}

test('a timeout costs only its own scenario', async () => {
  const { differences } = await outcomeOf('graph -n 7 -f 4', { seconds: 1 });
  expect(differences).toMatchObject([{ message: 'timed out after 1 s' }]);
  await expectWorkerToAnswer();
});

test('a lost worker costs only its own scenario', async () => {
  write('kill.mjs', "process.kill(process.ppid, 'SIGKILL');");
  const { differences } = await outcomeOf('run ./kill.mjs 000 -f 1');
  expect(differences).toMatchObject([
    { message: "the command's process ended unexpectedly (SIGKILL)" },
  ]);
  await expectWorkerToAnswer();
});

test('the permissions of one scenario do not pass to the next', async () => {
  const writes = 'generate -n 3 -f 1 -o a.chain';
  expect((await outcomeOf(writes)).differences).toEqual([]);
  const { result } = await outcomeOf(writes, { isTrusted: false });
  expect(result?.stderr).toContain('this scenario writes the file a.chain');
});

test('a pipeline streams, so its writer stops when its reader has seen enough', async () => {
  const { result } = await outcomeOf('generate -n 20 -f 10 | check - -n 3 -f 1');
  expect(result?.exit).toBe(1);
  expect(result?.stdout).toContain('n=20');
});

const names = [...sampled(BUNDLED_SCENARIOS)];
const shuffled = fc.sample(fc.shuffledSubarray(names, { minLength: names.length }), 1).flat();

test.each(shuffled)('$name passes in a shuffled order', async (planned) => {
  const { differences } = await replay(planned, runnerFor(600));
  expect(differences).toEqual([]);
});
