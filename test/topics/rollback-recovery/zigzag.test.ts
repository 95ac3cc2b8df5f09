import { deepEqual } from 'node:assert/strict';
import { expect, test } from 'vitest';
import type { Run } from '../../../src/model/events/run.js';
import { runToEnd } from '../../../src/support/work.js';
import { uselessCheckpoints } from '../../../src/topics/rollback-recovery/garbage.js';
import {
  type Checkpoint,
  type CheckpointPattern,
  patternOf,
} from '../../../src/topics/rollback-recovery/pattern.js';
import { findZigzagPaths } from '../../../src/topics/rollback-recovery/zigzag.js';
import { draws, law, slowLaw } from '../../law.js';
import { runIn } from './format/run-in.js';
import { consistentCuts, received } from './oracle.js';
import { aCase, always } from './runs.js';

const zigzagPaths = (
  pattern: CheckpointPattern,
  from: Checkpoint,
  to: Checkpoint,
  limit = Infinity,
) => runToEnd(findZigzagPaths(pattern, { from, to }, limit)).paths;

/** Runs of which all paths can be listed. */
const aSmallRun = aCase.map(({ run }) => run).filter((run) => received(run).length < 7);

slowLaw([aSmallRun], { numRuns: draws(500) })(
  'the zigzag paths found match the definition, without duplicates and shortest first',
  (run) => {
    for (const from of checkpointsOf(run))
      for (const to of checkpointsOf(run)) {
        const found = zigzagPaths(patternOf(run), from, to);
        const isSorted = found.every((path, i) => path.length >= (found[i - 1]?.length ?? 0));
        const [actual, wanted] = [found, allPaths(run, from, to)].map((it) =>
          it.map(String).sort(),
        );
        deepEqual([isSorted, actual], [true, wanted]);
      }
  },
);

slowLaw([aSmallRun], { numRuns: 200 })(
  'a search with a limit keeps the shortest zigzag paths, and says if it left any out',
  (run) => {
    const [from, to] = [checkpointsOf(run)[0]!, checkpointsOf(run).at(-1)!];
    const all = zigzagPaths(patternOf(run), from, to);
    for (const limit of [0, 1, all.length, all.length + 1]) {
      const { paths, complete } = runToEnd(findZigzagPaths(patternOf(run), { from, to }, limit));
      expect([paths, complete]).toEqual([all.slice(0, limit), all.length <= limit]);
    }
  },
);

law([aCase], { numRuns: draws(400) })(
  'two checkpoints are in a consistent cut together exactly if no zigzag path leads ' +
    'from, or to, either of them',
  ({ run }) => {
    const pattern = patternOf(run);
    const consistent = consistentCuts(run);
    const all = checkpointsOf(run).filter((it) => it.checkpoint > 0);
    for (const a of all) {
      for (const b of all.filter(({ process }) => process !== a.process)) {
        const kept = (it: typeof a) => pattern.states[it.process]![it.checkpoint]!.kept;
        const together = consistent.some(
          (cut) => cut[a.process] === kept(a) && cut[b.process] === kept(b),
        );
        const hasPath = (from: Checkpoint) =>
          [a, b].some((to) => zigzagPaths(pattern, from, to, 1).length > 0);
        expect([a, b].some(hasPath)).toBe(!together);
      }
    }
  },
);

const from = { process: 0, checkpoint: 0 };
const to = { process: 1, checkpoint: 1 };

test('dead-end messages do not stop the search from finding a later zigzag path', async () => {
  const pattern = patternOf(await runIn('p0: a! b! c!\np1: c? []\np2: a? b?\n'));
  expect(zigzagPaths(pattern, from, to)).toEqual([[2]]);
});

test('a long zigzag search reports how many messages it has tried as progress', async () => {
  const run = await runIn('p0: a! b! c! d! e? f? g? h?\np1: e! f! g! h! a? b? c? d? []\n');
  const tried = [...findZigzagPaths(patternOf(run), { from, to }, Infinity)];

  expect(tried.length).toBeGreaterThan(2);
  expect(tried).toEqual(tried.map((_, i) => (i + 1) * 4096));
});

test('finding a few zigzag paths examines only a few of a large run’s messages', async () => {
  const each = (log: (i: number) => string) => Array.from({ length: 500 }, (_, i) => log(i));
  const run = await runIn(
    `p0: ${each((i) => `a${i}? [] b${i}!`).join(' ')}\n` +
      `p1: ${each((i) => `[] a${i}! b${i}?`).join(' ')}\n`,
  );
  const useless = { process: 0, checkpoint: 10 };
  const search = findZigzagPaths(patternOf(run), { from: useless, to: useless }, 20);
  expect(search.next()).toMatchObject({ done: true, value: { complete: false } });
});

/** All paths by the definition: tries every message after every other one. */
function allPaths(run: Run, from: Checkpoint, to: Checkpoint): readonly (readonly number[])[] {
  const checkpointsBefore = (p: number, index: number) =>
    run.events[p]!.slice(0, index).filter((it) => it.kind === 'checkpoint').length;
  const all = received(run).map((it) => ({
    ...it,
    sentAfter: checkpointsBefore(it.from, it.sent),
    receivedAfter: checkpointsBefore(it.to, it.got),
  }));
  const onward = (process: number, interval: number, path: readonly number[]): number[][] =>
    all
      .filter((it) => it.from === process && it.sentAfter >= interval)
      .filter((it) => !path.includes(it.message))
      .flatMap((it) => {
        const longer = [...path, it.message];
        const isEnd = it.to === to.process && it.receivedAfter < to.checkpoint;
        return [...(isEnd ? [longer] : []), ...onward(it.to, it.receivedAfter, longer)];
      });
  return onward(from.process, from.checkpoint, []);
}

function checkpointsOf({ events }: Run): readonly Checkpoint[] {
  return events.flatMap((log, process) => {
    const stored = log.filter((event) => event.kind === 'checkpoint').length;
    return Array.from({ length: stored + 1 }, (_, checkpoint) => ({ process, checkpoint }));
  });
}

always(
  'a checkpoint is useless exactly if no consistent cut has it, and exactly if it is on ' +
    'a zigzag cycle',
  ({ run }) => {
    const pattern = patternOf(run);
    const useless = uselessCheckpoints(pattern).map(
      ({ process, checkpoint }) => `${process}.${checkpoint}`,
    );
    const consistent = consistentCuts(run);
    for (const [process, states] of pattern.states.entries()) {
      for (const { kind, kept, checkpoint } of states) {
        if (kind !== 'checkpoint') continue;
        const inNone = !consistent.some((cut) => cut[process] === kept);
        const onCycle =
          zigzagPaths(pattern, { process, checkpoint }, { process, checkpoint }, 1).length > 0;
        expect([useless.includes(`${process}.${checkpoint}`), onCycle]).toEqual([inNone, inNone]);
      }
    }
  },
);
