import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { locate } from '../../src/scenario/location.js';
import { DISCARD_VARIABLE, permissionsIn } from '../../src/scenario/permissions.js';
import type { Pipeline, PipelineReply } from '../../src/scenario/replay/pipeline.js';
import { replay } from '../../src/scenario/replay/replay.js';
import { PROOF, plannedOf, REJECTED, resultOf, SKETCH, UNFINISHED } from './results.js';

/** Replays a scenario with a function in place of the child process. */
function replayWith(run: (pipeline: Pipeline) => PipelineReply, planned = plannedOf()) {
  return replay(planned, { parallelism: 1, run: async (pipeline) => run(pipeline) });
}

test.each([
  [SKETCH, SKETCH, true],
  [SKETCH, PROOF, false],
  [SKETCH, REJECTED, false],
  [PROOF, UNFINISHED, false],
])('a recording of %j that now gives %j passes: %s', async (result, facts, passes) => {
  const run = () => resultOf({ facts, exit: facts === REJECTED ? 1 : 0 });
  const outcome = await replayWith(run, plannedOf({ expect: { exit: 0, result } }));
  expect(outcome.differences.length === 0).toBe(passes);
});

test('only a scenario that passes gets the warnings of its command', async () => {
  const warnings = [
    { source: 'a', code: 'claim.late-deadline', at: undefined, message: '' },
  ] as const;
  expect((await replayWith(() => resultOf({ warnings }))).warnings).toHaveLength(1);
  expect((await replayWith(() => resultOf({ warnings, exit: 1 }))).warnings).toEqual([]);
});

test('a scenario that is stopped does not pass', async () => {
  const stopped = await replayWith(() => 'timed out');
  expect(stopped.differences).toEqual([{ kind: 'other', message: 'timed out' }]);
});

test.each([
  [false, {}, [], false],
  [true, { directory: '..' }, [], true],
  [true, {}, [locate('a.svg')], true],
])(
  'with trust=%s, %j and the figures %j, output files are discarded: %s',
  async (isTrusted, fields, figures, discards) => {
    const pipelines: Pipeline[] = [];
    const run = (pipeline: Pipeline) => {
      pipelines.push(pipeline);
      return resultOf({});
    };
    await replayWith(run, { ...plannedOf(fields, { figures }), isTrusted });
    const { environment } = pipelines[0]!;
    expect(permissionsIn(environment)).toEqual({ folder: resolve('a'), isTrusted });
    expect(Boolean(environment[DISCARD_VARIABLE])).toBe(discards);
  },
);
