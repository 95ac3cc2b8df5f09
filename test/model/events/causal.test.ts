import { expect, test } from 'vitest';
import {
  causalPast,
  columns,
  linearExtension,
  type Prefix,
} from '../../../src/model/events/causal.js';
import type { Run } from '../../../src/model/events/run.js';
import { unfold } from '../../../src/model/events/unfold.js';
import { law } from '../../law.js';
import { x } from '../../notation.js';
import { runIn } from '../../topics/rollback-recovery/format/run-in.js';
import { anyRun } from './any-run.js';

test('the causal past of a receive includes the sender’s events up to the send only', () => {
  const run = unfold(x('000 p0@1:p1'), 1);
  const [sendsToP1, all, sendsToP0AndP1] = [2, run.events[1]!.length, 3];
  expect(causalPast(run, 1)).toEqual([sendsToP1, all, sendsToP0AndP1]);
});

test('the past of a process that has received nothing contains only its own events', () => {
  expect(pastOfPrefix(unfold(x('000 p0@1'), 1), 0, 1)).toEqual([1, 0, 0]);
});

law([anyRun])(
  'the causal past of a process is closed: a message received in it is sent in it',
  (run) => {
    for (const process of run.events.keys()) {
      const past = causalPast(run, process);
      const seen = run.events.map((log, p) => log.slice(0, past[p]));
      const sent = new Set(
        seen.flat().flatMap((event) => (event.kind === 'send' ? [event.message] : [])),
      );
      expect(
        seen.flat().every((event) => event.kind !== 'receive' || sent.has(event.message)),
      ).toBe(true);
      expect(past[process]).toBe(run.events[process]!.length);
    }
  },
);

law([anyRun])(
  'a linear extension has every event once, after all events that happened before it',
  (run) => {
    const order = linearExtension(run);
    const position = new Map(order.map(({ process, index }, i) => [`${process} ${index}`, i]));
    expect(position.size).toBe(run.events.flat().length);
    for (const { process, index } of order) {
      const past = pastOfPrefix(run, process, index + 1);
      for (const [q, count] of past.entries())
        for (let i = 0; i < count; i++)
          expect(position.get(`${q} ${i}`)).toBeLessThanOrEqual(
            position.get(`${process} ${index}`)!,
          );
    }
  },
);

law([anyRun])('diagram columns increase along every process and every message', (run) => {
  const table = columns(run);
  const sent = new Map<number, number>();
  for (const [p, log] of run.events.entries())
    for (const [i, event] of log.entries())
      if (event.kind === 'send') sent.set(event.message, table[p]![i]!);
  for (const [p, log] of run.events.entries()) {
    for (const [i, event] of log.entries()) {
      if (i > 0) expect(table[p]![i]).toBeGreaterThan(table[p]![i - 1]!);
      if (event.kind === 'receive') expect(table[p]![i]).toBeGreaterThan(sent.get(event.message)!);
    }
  }
});

test('linearExtension throws if a message is received before it is sent', async () => {
  const run = await runIn('p0: a! b?\np1: b! a?');
  const events = run.events.map((log) => log.toReversed());
  expect(() => linearExtension({ ...run, events })).toThrow('received before it is sent');
});

/** The causal past of a process's first `count` events. */
function pastOfPrefix(run: Run, process: number, count: number): Prefix {
  const events = run.events.with(process, run.events[process]!.slice(0, count));
  return causalPast({ ...run, events }, process);
}
