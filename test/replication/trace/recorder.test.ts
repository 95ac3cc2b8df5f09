import fc from 'fast-check';
import { expect, test } from 'vitest';
import { traceSubject } from '../../../src/explorer/subject/trace.js';
import { EVERY_FAULT, randomSchedule } from '../../../src/replication/search/schedule.js';
import { type RecordedTrace, recordTrace } from '../../../src/replication/trace/recorded-trace.js';
import { formatTrace, traceOf } from '../../../src/replication/trace/trace-of.js';
import { runFault } from '../../../src/run/fault.js';
import { law } from '../../law.js';

const CLUSTER = {
  servers: 4,
  leaders: 2,
  slots: 4,
  fill: 'no-op',
  broken: undefined,
} as const;

async function recorded(text: string): Promise<RecordedTrace> {
  const trace = await recordTrace([Buffer.from(text)]);
  if (trace.kind === 'invalid') throw new Error(trace.diagnostic.message);
  return trace;
}

law([fc.nat()], { numRuns: 100 })(
  'a trace becomes a run in which servers only go on, and that ends with its last event',
  async (seed) => {
    const { events } = randomSchedule({ ...EVERY_FAULT, cluster: CLUSTER, seed });
    const trace = await recorded(formatTrace(traceOf(CLUSTER, events)));
    const { run } = trace.run;
    expect(runFault(run)).toBeUndefined();
    const kept = [run.events.map(() => 0), ...trace.steps.map((step) => step.kept)];
    for (const [i, now] of kept.slice(1).entries())
      expect(now.every((it, p) => it >= kept[i]![p]!)).toBe(true);
    expect(kept.at(-1)).toEqual(run.events.map((log) => log.length));
  },
);

test('an acceptor has received the proposal, and a learner its acceptance', async () => {
  const lines = [
    '{"format":"sameview/replication-trace","version":1,"servers":["a","b","c"]}',
    '{"event":"prepare","server":"a","ballot":1}',
    '{"event":"promise","server":"a","ballot":1}',
    '{"event":"promise","server":"b","ballot":1}',
    '{"event":"propose","server":"a","ballot":1,"slot":1,"value":"x"}',
    '{"event":"accept","server":"a","ballot":1,"slot":1,"value":"x"}',
    '{"event":"accept","server":"b","ballot":1,"slot":1,"value":"x"}',
    '{"event":"chosen","server":"a","ballot":1,"slot":1,"value":"x"}',
    '{"event":"chosen","server":"c","ballot":1,"slot":1,"value":"x"}',
  ];
  const { run, names } = (await recorded(lines.join('\n'))).run;
  expect(names).toEqual(['a', 'b', 'c']);
  expect(run.messages.map(({ from, to, label }) => [from, to, label])).toEqual([
    [0, 1, '1a @1'],
    [1, 0, '1b'],
    [0, 1, '2a 1:x'],
    [1, 0, undefined],
    [0, 2, undefined],
  ]);
  expect(run.events[0]).toEqual([
    { kind: 'send', message: 0 },
    { kind: 'receive', message: 1 },
    { kind: 'send', message: 2 },
    { kind: 'receive', message: 3 },
    { kind: 'decide', value: '1 x' },
    { kind: 'send', message: 4 },
  ]);
  expect(run.events[2]).toEqual([
    { kind: 'receive', message: 4 },
    { kind: 'decide', value: '1 x' },
  ]);
});

test('a page has a step for each event, up to the one that breaks a rule', async () => {
  const lines = [
    '{"format":"sameview/replication-trace","version":1,"servers":["a","b","c"]}',
    '{"event":"prepare","server":"a","ballot":1}',
    '{"event":"propose","server":"a","ballot":1,"slot":1,"value":"x"}',
  ];
  expect(traceSubject(await recorded(lines.join('\n')), 'a.ndjson')).toMatchObject({
    subject: {
      verdict: { tone: 'bad', words: expect.stringMatching(/^Line 3: /) },
      steps: [
        { words: 'Before' },
        { words: 'a begins ballot 1' },
        { broken: [{ server: 0, slot: 1 }] },
      ],
    },
  });
});
