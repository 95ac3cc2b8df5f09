import fc from 'fast-check';
import { expect, test } from 'vitest';
import { traceSubject } from '../../../../src/topics/replication/page/subject.js';
import { EVERY_FAULT } from '../../../../src/topics/replication/search/schedule.js';
import { traceOf } from '../../../../src/topics/replication/trace/trace-of.js';
import { runFault } from '../../../../src/topics/rollback-recovery/run-fault.js';
import { draws, law } from '../../../law.js';
import { randomSchedule } from '../search/random-schedule.js';
import { CLUSTER } from '../setup.js';
import { paxos, recording } from './log.js';

const cluster = { ...CLUSTER, servers: 4, slots: 4 };
const HEADER = { servers: ['a', 'b', 'c'] };

law([fc.nat()], { numRuns: draws(100) })(
  'a log converts to a valid execution whose playback only moves forward and shows every event',
  async (seed) => {
    const { events } = randomSchedule({ ...EVERY_FAULT, cluster, seed });
    const log = traceOf(cluster, events);
    const trace = await recording(log.events, log.header);
    const { run } = trace.run;
    expect(runFault(run)).toBeUndefined();
    const kept = [run.events.map(() => 0), ...trace.steps.map((step) => step.kept)];
    expect(kept.slice(1).filter((now, i) => now.some((it, p) => it < kept[i]![p]!))).toEqual([]);
    expect(kept.at(-1)).toEqual(run.events.map((log) => log.length));
  },
);

test('messages are inferred from a trace’s promises, acceptances and chosen values', async () => {
  const log = paxos(`a prepare 1; a promise 1; b promise 1; a propose 1 1 x;
    a accept 1 1 x; b accept 1 1 x; a chosen 1 x ballot=1; c chosen 1 x ballot=1`);
  const { run, names } = (await recording(log, HEADER)).run;
  expect(names).toEqual(['a', 'b', 'c']);
  expect(run.messages.map(({ from, to, label }) => [from, to, label])).toEqual([
    [0, 1, 'prepare ballot 1'],
    [1, 0, 'promise ballot 1'],
    [0, 1, 'accept x for slot 1'],
    [1, 0, 'accepted x for slot 1'],
    [0, 2, undefined],
  ]);
  expect(run.events[0]).toMatchObject([
    { kind: 'send', message: 0 },
    { kind: 'receive', message: 1 },
    { kind: 'send', message: 2 },
    { kind: 'receive', message: 3 },
    { kind: 'decide', value: 'x for slot 1' },
    { kind: 'send', message: 4 },
  ]);
  expect(run.events[2]).toMatchObject([
    { kind: 'receive', message: 4 },
    { kind: 'decide', value: 'x for slot 1' },
  ]);
});

test('a promise is matched to the prepare for its slot if two share a ballot', async () => {
  const log = paxos('a prepare 1 slots=[1]; b prepare 1 slots=[2]; c promise 1 slots=[1]');
  const { messages } = (await recording(log, HEADER)).run.run;
  expect(messages.map(({ from, to }) => `${from} to ${to}`)).toEqual(['0 to 2', '2 to 0']);
});

test('a trace’s web page has a step for each event, up to the first violation', async () => {
  const log = paxos('a prepare 1; a propose 1 1 x');
  expect(traceSubject(await recording(log, HEADER), 'a.ndjson')).toMatchObject({
    subject: {
      verdict: { tone: 'bad', words: expect.stringMatching(/^Line 2: /) },
      steps: [
        { words: 'Before' },
        { words: 'a begins ballot 1' },
        { broken: [{ server: 0, slot: 1 }] },
      ],
    },
  });
});
