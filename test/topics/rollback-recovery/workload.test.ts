import { describe, expect, test } from 'vitest';
import { once } from '../../../src/support/collections/lazy.js';
import { workload } from '../../../src/topics/rollback-recovery/workload.js';

const MESSAGES = 4000;

describe.each([2, 20])('a workload of %i processes', (processes) => {
  const made = once(() => workload({ processes, messages: MESSAGES, interval: 5, seed: 1 }));
  const subjects = (kind: string) =>
    made().events.flatMap((event) => (event.kind === kind ? [event.subject] : []));
  const all = Array.from({ length: MESSAGES }, (_, m) => m);

  test('has the requested number of messages, each of which is sent and received', () => {
    expect(made().messages).toHaveLength(MESSAGES);
    expect(subjects('send')).toEqual(all);
    expect(subjects('receive').toSorted((a, b) => a - b)).toEqual(all);
  });

  test('lets every process send to every other one', () => {
    const channels = new Set(made().messages.map(({ from, to }) => `${from} ${to}`));
    for (let p = 0; p < processes; p++) expect(channels).not.toContain(`${p} ${p}`);
    expect(channels.size).toBe(processes * (processes - 1));
  });

  test('has one message per unit of time', () => {
    expect(made().messages.at(-1)!.sent / MESSAGES).toBeCloseTo(1, 1);
  });

  test('fires a checkpoint timer about once per `interval` messages sent or received', () => {
    expect((2 * MESSAGES) / subjects('timer').length / 5).toBeCloseTo(1, 1);
  });
});

test('the mean message delay is about the mean time between a process’s events', () => {
  const { messages, events } = workload({ processes: 20, messages: 4000, interval: 5, seed: 1 });
  let total = 0;
  for (const { kind, time, subject } of events)
    if (kind === 'receive') total += time - messages[subject]!.sent;
  // In 20 units of time there are 20 sends and 20 receipts, so each process does something twice.
  expect(total / 4000 / 10).toBeCloseTo(1, 0);
});
