import { expect, test } from 'vitest';
import type { Run } from '../../../src/model/events/run.js';
import { forEachUndoMask, garbage } from '../../../src/topics/rollback-recovery/garbage.js';
import {
  type CheckpointPattern,
  patternOf,
  withCrashes,
} from '../../../src/topics/rollback-recovery/pattern.js';
import { recover } from '../../../src/topics/rollback-recovery/recovery.js';
import {
  lastInterval,
  rollbackGraph,
} from '../../../src/topics/rollback-recovery/rollback-graph.js';
import { simulate } from '../../../src/topics/rollback-recovery/simulate.js';
import { workload } from '../../../src/topics/rollback-recovery/workload.js';
import { draws, law } from '../../law.js';
import { markReachable } from './mark-reachable.js';
import { aCase, always } from './runs.js';

always('a checkpoint is garbage exactly if no crash now would restore it', ({ run }) => {
  const thrown = garbage(patternOf(run)).checkpoints.map(
    ({ process, checkpoint }) => `${process}.${checkpoint}`,
  );
  const restored = new Set<string>();
  for (let set = 1; set < 1 << run.events.length; set++) {
    const crashed = run.events.flatMap((_, p) => ((set >> p) & 1 ? [p] : []));
    const { pattern, line } = recover(withCrashes(run, crashed));
    for (const [p, state] of line.entries())
      if (pattern.states[p]![state]!.kind !== 'present') restored.add(`${p}.${state}`);
  }
  const stored = patternOf(run).states.flatMap((states, p) =>
    states.slice(0, -1).map((_, state) => `${p}.${state}`),
  );
  expect(thrown).toEqual(stored.filter((it) => !restored.has(it)));
});

always(
  'no later crash restores a garbage checkpoint or replays a logged message that was ' +
    'classified as garbage',
  (it) => {
    const logged = new Set([...it.logged].filter((m) => m < it.earlier.messages.length));
    const { checkpoints: thrown, messages } = garbage(patternOf(it.earlier, logged), logged);
    const { pattern, line } = recover(withCrashes(it.run, it.crashed), logged);
    const bases = line.flatMap((state, p) => {
      const { kind, checkpoint } = pattern.states[p]![state]!;
      return kind === 'present' ? [] : [`${p}.${checkpoint}`];
    });
    for (const { process, checkpoint } of thrown)
      expect(bases).not.toContain(`${process}.${checkpoint}`);
    for (const m of messages) expect(isReceivedAgain(pattern, line, m)).toBe(false);
  },
);

always(
  'a logged message is garbage exactly if no single crash causes it to be received again',
  ({ run, logged }) => {
    const pattern = patternOf(run, logged);
    const recoveries = run.events.map((_, p) => recover(withCrashes(run, [p]), logged));
    const needed = (m: number): boolean =>
      recoveries.some((it) => isReceivedAgain(it.pattern, it.line, m));
    const received = [...logged].filter((m) => pattern.receivedAt[m]! >= 0);
    expect(garbage(pattern, logged).messages).toEqual(received.filter((m) => !needed(m)));
  },
);

/**
 * Whether a logged message is needed by the recovery: its receipt follows the checkpoint that is
 * restored, and its send is not undone.
 */
function isReceivedAgain(
  pattern: CheckpointPattern,
  line: readonly number[],
  message: number,
): boolean {
  const { from, to } = pattern.run.messages[message]!;
  const restored = pattern.states[to]![line[to]!]!;
  if (restored.kind === 'present') return false;
  const base = pattern.states[to]!.find((state) => state.checkpoint === restored.checkpoint)!.kept;
  return (
    pattern.receivedAt[message]! >= base &&
    pattern.sentAt[message]! < pattern.states[from]![line[from]!]!.kept
  );
}

/** What the crash of each process undoes must be what its last interval reaches. */
function expectReached(run: Run): void {
  const graph = rollbackGraph(patternOf(run));
  const undone: number[][] = [];
  let batches = 0;
  forEachUndoMask(graph, (undoing) => {
    const first = 32 * batches++;
    for (let p = first; p < Math.min(first + 32, run.events.length); p++)
      undone[p] = Array.from(
        { length: graph.nodes },
        (_, node) => (undoing(node) >> (p - first)) & 1,
      );
  });
  const reached = run.events.map((_, p) => {
    const marked = new Uint8Array(graph.nodes);
    markReachable(graph, [lastInterval(graph, p)], marked);
    return [...marked];
  });
  expect(undone).toEqual(reached);
}

law([aCase], { numRuns: draws(1000) })(
  'a crash undoes the checkpoint intervals reachable from the crashed process’s last interval',
  ({ run }) => expectReached(run),
);

test('with 70 processes, a crash undoes exactly the intervals that depend on the lost one', () => {
  const load = workload({ processes: 70, messages: 150, interval: 2, seed: 1 });
  expectReached(simulate(load, 'uncoordinated').run);
});
