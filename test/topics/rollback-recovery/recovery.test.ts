import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Event, Run } from '../../../src/model/events/run.js';
import { type Cut, keptBy } from '../../../src/topics/rollback-recovery/cut.js';
import { garbage, uselessCheckpoints } from '../../../src/topics/rollback-recovery/garbage.js';
import { patternOf, withCrashes } from '../../../src/topics/rollback-recovery/pattern.js';
import {
  propagate,
  type Recovery,
  recover,
} from '../../../src/topics/rollback-recovery/recovery.js';
import { runFault } from '../../../src/topics/rollback-recovery/run-fault.js';
import { slowTest } from '../../law.js';
import { readIn, runIn } from './format/run-in.js';
import { lineByCheckpointGraph, lineByRollbackGraph } from './line-by-graph.js';
import { checkpoints, maximum } from './oracle.js';
import { aCase, always, type Case } from './runs.js';

/** States a law about the recovery of each case, with its logged messages. */
function ofEveryRecovery(title: string, holds: (it: Case & Recovery, kept: Cut) => void): void {
  always(title, (it) => {
    const run = withCrashes(it.run, it.crashed);
    const recovery = recover(run, it.logged);
    holds({ ...it, run, ...recovery }, keptBy(recovery.pattern, recovery.line));
  });
}

always('the random generator produces valid runs', ({ run, crashed }) => {
  expect(runFault(withCrashes(run, crashed))).toBeUndefined();
});

ofEveryRecovery('the recovery line is the latest consistent set of restorable states', (it) => {
  const { pattern, line } = recover(it.run);
  const stored = checkpoints(it.run, (p) => !it.crashed.includes(p));
  expect(keptBy(pattern, line)).toEqual(maximum(it.run, stored));
});

ofEveryRecovery('with logged messages, states that can be replayed count, too', (it, kept) => {
  expect(kept).toEqual(maximum(it.run, replayable(it.run, it.crashed, it.logged)));
});

ofEveryRecovery('a message in transit is lost, replayed or underway', (it, kept) => {
  const { run, inTransit } = it;
  const expected = { lost: [], replayed: [], underway: [] } as Record<string, number[]>;
  for (const [m, { from, to, control, lost }] of run.messages.entries()) {
    const at = (process: number, kind: 'send' | 'receive') =>
      run.events[process]!.findIndex((event) => event.kind === kind && event.message === m);
    const [sent, received] = [at(from, 'send'), at(to, 'receive')];
    const isReceived = received >= 0 && received < kept[to]!;
    if (control || lost || sent < 0 || sent >= kept[from]! || isReceived) continue;
    expected[received < 0 ? 'underway' : it.logged.has(m) ? 'replayed' : 'lost']!.push(m);
  }
  expect(inTransit).toEqual(expected);
});

ofEveryRecovery('work after the recovery line counts as lost', ({ run, losses }, kept) => {
  const count = (events: readonly Event[], isCounted: (event: Event) => boolean): number =>
    events.filter(isCounted).length;
  const isWork = (event: Event): boolean =>
    event.kind === 'send' || event.kind === 'receive'
      ? !run.messages[event.message]!.control
      : event.kind === 'compute' || event.kind === 'decide';
  expect(losses).toEqual(
    run.events.map((events, p) => ({
      events: count(events.slice(kept[p]!), isWork),
      of: count(events, isWork),
      checkpoints: count(events.slice(kept[p]!), ({ kind }) => kind === 'checkpoint'),
    })),
  );
});

test.each([
  ['none', 'p0: a!\np1: a?\n'],
  ['contained', 'p0: a!\np1: a? x\n'],
  ['contained', 'p0: [] a!\np1: [] a? x\n'],
  ['propagated', 'p0: . [] a?\np1: [] a! x\n'],
  ['propagated', 'p0: [] a?\np1: [] a! x\n'],
  ['propagated', 'p0: a? []\np1: a! x\n'],
  ['domino', 'p0: [] a? [] b!\np1: [] a! b? x\n'],
  ['domino', 'p0: =1 [] *m? [] a? [] b!\np1: *m! [] a! b? x\n'],
  ['domino', 'p0: a? [] b!\np1: . [] a! b? x\n'],
])('a recovery is classified by how far the rollback spreads: %s', async (extent, text) => {
  expect(recover(await runIn(text)).extent).toBe(extent);
});

ofEveryRecovery('initial checkpoints change neither the verdict nor the work lost', (it) => {
  const events = it.run.events.map((log) =>
    log.toSpliced(log[0]?.kind === 'init' ? 1 : 0, 0, { kind: 'checkpoint' }),
  );
  const { extent, losses } = recover({ ...it.run, events }, it.logged);
  expect(extent).toBe(it.extent);
  expect(losses.map((loss) => loss.events)).toEqual(it.losses.map((loss) => loss.events));
});

test('rolling back to a checkpoint after unlogged events is not a domino effect', async () => {
  const extentFrom = async (count: number) => {
    const log = [
      'a {"a":1} sends',
      `b {"b":${count}} checkpoint`,
      `b {"a":1,"b":${count + 1}} receives`,
      `b {"a":1,"b":${count + 2}} checkpoint`,
      `b {"a":1,"b":${count + 3}} replies`,
      `a {"a":2,"b":${count + 3}} receives`,
    ].join('\n');
    return recover(withCrashes((await readIn(log, { isIncomplete: true })).run, [0])).extent;
  };
  expect([await extentFrom(1), await extentFrom(2)]).toEqual(['domino', 'propagated']);
});

test('compute and decide events count as lost work', async () => {
  const { losses } = recover(await runIn('p0: . [] . (1) x'));
  expect(losses).toEqual([{ events: 2, of: 3, checkpoints: 0 }]);
});

ofEveryRecovery('logging more messages never undoes more work', ({ run, logged }, kept) => {
  const { pattern, line } = recover(run, new Set([...logged].filter((m) => m % 2 === 0)));
  expect(keptBy(pattern, line).every((less, p) => less <= kept[p]!)).toBe(true);
});

ofEveryRecovery('each step undoes a receipt whose send an earlier step has undone', (it) => {
  const { pattern, steps } = it;
  const kept = pattern.states.map((states) => states.at(-1)!.kept);
  for (const { process, from, to, reason } of steps) {
    const states = pattern.states[process]!;
    expect(kept[process]).toBe(states[from]!.kept);
    expect(to).toBeLessThan(from);
    if (reason.kind === 'orphan') {
      expect(pattern.sentAt[reason.message]).toBeGreaterThanOrEqual(kept[reason.sender]!);
      expect(pattern.receivedAt[reason.message]).toBeLessThan(kept[process]!);
      expect(states[to + 1]!.kept).toBeGreaterThan(pattern.receivedAt[reason.message]!);
    }
    kept[process] = states[to]!.kept;
    if (reason.kind === 'orphan')
      expect(pattern.receivedAt[reason.message]).toBeGreaterThanOrEqual(kept[process]!);
  }
});

/**
 * Per process how many events are done in each state that it can have again, with what is logged,
 * and event by event.
 */
function replayable(
  run: Run,
  crashed: readonly number[],
  logged: ReadonlySet<number>,
): readonly (readonly number[])[] {
  return checkpoints(run, (p) => !crashed.includes(p)).map((stored, p) => {
    const log = run.events[p]!.filter((event) => event.kind !== 'crash');
    if (logged.size === 0) return stored;
    const isNew = (event: Event) =>
      event.kind === 'receive' &&
      !run.messages[event.message]!.control &&
      !logged.has(event.message);
    const reached = stored.flatMap((start) => {
      const stop = log.findIndex((event, i) => i >= start && isNew(event));
      return Array.from(
        { length: (stop < 0 ? log.length : stop) + 1 - start },
        (_, i) => start + i,
      );
    });
    return [...new Set(reached)].sort((a, b) => a - b);
  });
}

slowTest(
  'the random test runs cover domino effects, useless checkpoints, replays and losses',
  () => {
    const seen = { domino: 0, useless: 0, replayed: 0, lost: 0, garbage: 0 };
    for (const it of fc.sample(aCase, { numRuns: 1000, seed: 1 })) {
      const run = withCrashes(it.run, it.crashed);
      const { line, pattern, inTransit } = recover(run, it.logged);
      if (recover(run).extent === 'domino') seen.domino++;
      if (line.some((state, p) => pattern.states[p]![state]!.kind === 'replayed')) seen.replayed++;
      if (inTransit.lost.length > 0) seen.lost++;
      if (uselessCheckpoints(patternOf(it.run)).length > 0) seen.useless++;
      if (garbage(patternOf(it.run)).checkpoints.length > 0) seen.garbage++;
    }
    expect(Math.min(...Object.values(seen))).toBeGreaterThan(8);
  },
);

const propagated = async (text: string) =>
  propagate(patternOf(withCrashes(await runIn(text), [0])));

test('with several orphan messages, a process rolls back to before the first one', async () => {
  const { line } = await propagated('p0: a! b!\np1: b? [] a?\n');
  expect(line).toEqual([0, 0]);
});

test('processes that roll back for the same reason do so in process order', async () => {
  const { steps } = await propagated('p0: b! c! a!\np1: a?\np2: b?\np3: c?\n');
  expect(steps.map(({ process }) => process)).toEqual([0, 1, 2, 3]);
});

always(
  'propagation, the rollback-dependency graph and the checkpoint graph lead to the same line',
  (it) => {
    const { pattern, line } = recover(withCrashes(it.run, it.crashed), it.logged);
    expect(lineByRollbackGraph(pattern)).toEqual(line);
    expect(lineByCheckpointGraph(pattern)).toEqual(line);
  },
);

test('rolling back a receive also undoes earlier sends in the same interval', async () => {
  const { pattern, line } = recover(await runIn('p0: a! x\np1: b! a?\np2: b?\n'));
  expect(line).toEqual([0, 0, 0]);
  expect(lineByRollbackGraph(pattern)).toEqual(line);
  expect(lineByCheckpointGraph(pattern)).toEqual(line);
});
