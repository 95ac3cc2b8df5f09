import { describe, expect, test } from 'vitest';
import type { Event, Run } from '../../../src/model/events/run.js';
import { groupBy } from '../../../src/support/collections/groups.js';
import { Random } from '../../../src/support/random.js';
import { crashedAt } from '../../../src/topics/rollback-recovery/compare.js';
import { uselessCheckpoints } from '../../../src/topics/rollback-recovery/garbage.js';
import { patternOf } from '../../../src/topics/rollback-recovery/pattern.js';
import { recover } from '../../../src/topics/rollback-recovery/recovery.js';
import { runFault } from '../../../src/topics/rollback-recovery/run-fault.js';
import {
  POLICIES,
  type PolicyName,
  type Simulation,
  simulate,
} from '../../../src/topics/rollback-recovery/simulate.js';
import { type Workload, workload } from '../../../src/topics/rollback-recovery/workload.js';
import { sampled, slowTest } from '../../law.js';
import { received } from './oracle.js';

const NAMES = Object.keys(POLICIES) as PolicyName[];

/** Workload number `seed`, small, of any shape. */
function small(seed: number): Workload {
  const random = new Random(seed);
  return workload({
    processes: 1 + random.below(5),
    messages: random.below(40),
    interval: 2 + random.below(6),
    seed,
  });
}

/** What the application does in a run, process by process. */
function applicationOf({ events, messages }: Run): readonly (readonly Event[])[] {
  return events.map((log) =>
    log.filter(
      (event) =>
        event.kind !== 'checkpoint' && !('message' in event && messages[event.message]!.control),
    ),
  );
}

describe.each(NAMES)('the %s checkpointing policy', (name) => {
  test('produces runs with FIFO channels and leaves the application’s events unchanged', () => {
    for (const seed of sampled([...Array(300).keys()])) {
      const load = small(seed);
      const { run, times } = simulate(load, name);
      expect(runFault(run)).toBeUndefined();
      expect(applicationOf(run)).toEqual(applicationOf(simulate(load, 'uncoordinated').run));
      expect(overtaken(run)).toEqual([]);
      for (const list of times)
        expect(list.every((time, i) => i === 0 || time >= list[i - 1]!)).toBe(true);
    }
  });

  test('counts its checkpoints, forced checkpoints and control messages', () => {
    for (const seed of sampled([...Array(50).keys()])) {
      const load = small(seed);
      const { run, times, checkpoints, forced, controls } = simulate(load, name);
      const taken = run.events.flatMap((log, p) =>
        log.flatMap(({ kind }, i) => (kind === 'checkpoint' ? [`${p} ${times[p]![i]}`] : [])),
      );
      const timers = load.events.map(
        ({ kind, subject, time }) => kind === 'timer' && `${subject} ${time}`,
      );
      expect({ checkpoints, forced, controls }).toEqual({
        checkpoints: taken.length,
        forced: taken.filter((it) => !timers.includes(it)).length,
        controls: run.messages.filter(({ control }) => control).length,
      });
    }
  });
});

test('a snapshot marker arrives after one time unit, unless FIFO order requires otherwise', () => {
  for (const seed of sampled([...Array(100).keys()])) {
    const simulation = simulate(small(seed), 'coordinated');
    const { messages } = simulation.run;
    const [sent, received] = [timesOf(simulation, 'send'), timesOf(simulation, 'receive')];
    for (const [m, { from, to, control }] of messages.entries()) {
      if (!control) continue;
      const others = [...messages.keys()].filter((i) => {
        const other = messages[i]!;
        return other.from === from && other.to === to && !other.control;
      });
      const late = others.filter((i) => sent[i]! < sent[m]! && received[i]! > sent[m]!);
      const early = others.filter((i) => sent[i]! > sent[m]!);
      expect(received[m]).toBe(
        late.length > 0
          ? Math.max(...late.map((i) => received[i]!))
          : Math.min(sent[m]! + 1, ...early.map((i) => received[i]!)),
      );
    }
  }
});

test('a message does not overtake a marker that was sent before it at the same time', () => {
  const events = [
    { kind: 'timer', time: 1, subject: 0 },
    { kind: 'send', time: 1, subject: 0 },
    { kind: 'receive', time: 1.5, subject: 0 },
  ] as const;
  const load = { processes: 2, messages: [{ from: 0, to: 1, sent: 1 }], events };
  expect(overtaken(simulate(load, 'coordinated').run)).toEqual([]);
});

slowTest.each(['index-based', 'fixed-dependency', 'coordinated'] as const)(
  '%s leaves no useless checkpoint',
  (name) => {
    let forced = 0;
    const some = sampled([...Array(10_000).keys()]);
    for (const seed of some) {
      const simulation = simulate(small(seed), name);
      forced += simulation.forced;
      if (uselessCheckpoints(patternOf(simulation.run)).length > 0)
        expect.fail(`a useless checkpoint with seed ${seed}`);
    }
    expect(forced).toBeGreaterThan(some.length);
  },
);

slowTest('uncoordinated checkpointing produces useless checkpoints', () => {
  const count = (seed: number) =>
    uselessCheckpoints(patternOf(simulate(small(seed), 'uncoordinated').run)).length;
  expect(
    Array.from({ length: 300 }, (_, seed) => count(seed)).filter((useless) => useless > 0).length,
  ).toBeGreaterThan(50);
});

test('coordinated processes never go back past the last complete snapshot', () => {
  let complete = 0;
  const some = sampled([...Array(1000).keys()]);
  for (const seed of some) {
    for (const { recovery } of crashes(simulate(small(seed), 'coordinated'), seed)) {
      const { states } = recovery.pattern;
      const taken = Math.min(...states.map((list) => list.at(-1)!.checkpoint));
      complete += taken;
      for (const [p, state] of recovery.line.entries())
        expect(states[p]![state]!.checkpoint).toBeGreaterThanOrEqual(taken);
    }
  }
  expect(complete).toBeGreaterThan(some.length / 2);
});

function crashes(simulation: ReturnType<typeof simulate>, seed: number) {
  const random = new Random(seed);
  const end = Math.max(0, ...simulation.times.flat());
  return Array.from({ length: 3 }, () => {
    const process = random.below(simulation.run.events.length);
    return { process, recovery: recover(crashedAt(simulation, process, random.fraction() * end)) };
  });
}

/** When each message is sent, or received. */
function timesOf({ run, times }: Simulation, kind: 'send' | 'receive'): readonly number[] {
  const found: number[] = [];
  for (const [p, log] of run.events.entries())
    for (const [i, event] of log.entries())
      if (event.kind === kind) found[event.message] = times[p]![i]!;
  return found;
}

/** Messages that arrive before one that was sent before them on the same channel. */
function overtaken(run: Run) {
  const all = received({ ...run, messages: run.messages.map((it) => ({ ...it, control: false })) });
  const channels = [...groupBy(all, ({ from, to }) => `${from} ${to}`).values()];
  expect(all).toHaveLength(run.messages.length);
  return channels.flatMap((own) =>
    own.filter((a) => own.some((b) => b.sent < a.sent && b.got > a.got)),
  );
}
