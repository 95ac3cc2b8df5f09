import { expect, test } from 'vitest';
import { DISCARD_VARIABLE, permissionsIn } from '../../src/scenario/permissions.js';
import {
  type Pipeline,
  type PipelineResult,
  PipelineStopped,
} from '../../src/scenario/pipeline.js';
import { replay } from '../../src/scenario/replay.js';
import type { Scenario } from '../../src/scenario/scenario.js';
import { ScenarioWorker } from '../../src/scenario/worker.js';
import { PROOF, REJECTED, resultOf, SKETCH, UNFINISHED } from './results.js';

const folder = import.meta.dirname;

/** Replays a scenario with a function in place of the child process. */
function replayWith(
  run: (pipeline: Pipeline) => PipelineResult,
  fields: Partial<Scenario> = {},
  { isTrusted = false, signal = new AbortController().signal } = {},
) {
  const worker = Object.assign(new ScenarioWorker(), { run });
  const scenario = { title: '', run: 'check a', expect: { exit: 0 }, ...fields };
  return replay(scenario, { folder, isTrusted }, { worker, seconds: 1, signal });
}

test.each([
  [SKETCH, SKETCH, true],
  [SKETCH, PROOF, false],
  [SKETCH, REJECTED, false],
  [PROOF, UNFINISHED, false],
])('a recording of %j that now gives %j passes: %s', async (result, facts, passes) => {
  const run = () => resultOf({ facts, exit: facts === REJECTED ? 1 : 0 });
  const outcome = await replayWith(run, { expect: { exit: 0, result } });
  expect(outcome.differences.length === 0).toBe(passes);
});

test('a scenario that is stopped or interrupted does not pass', async () => {
  const stopped = await replayWith(() => {
    throw new PipelineStopped('timed out');
  });
  expect(stopped.differences).toEqual([{ kind: 'other', message: 'timed out' }]);
  const interrupted = await replayWith(() => resultOf({}), {}, { signal: AbortSignal.abort() });
  expect(interrupted.differences).toEqual([{ kind: 'other', message: 'interrupted' }]);
});

test.each([
  [false, {}],
  [true, { directory: '..' }],
])('with trust=%s and %j, the commands get those permissions', async (isTrusted, fields) => {
  const pipelines: Pipeline[] = [];
  const run = (pipeline: Pipeline) => {
    pipelines.push(pipeline);
    return resultOf({});
  };
  await replayWith(run, fields, { isTrusted });
  const { environment, directory } = pipelines[0]!;
  expect(permissionsIn(environment)).toEqual({ folder, isTrusted });
  expect(directory).toMatch('directory' in fields ? /test$/ : /scenario$/);
  expect(Boolean(environment[DISCARD_VARIABLE])).toBe('directory' in fields);
});
