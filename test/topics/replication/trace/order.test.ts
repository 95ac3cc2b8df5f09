import fc from 'fast-check';
import { expect, test } from 'vitest';
import { Random } from '../../../../src/support/random.js';
import { checkTrace } from '../../../../src/topics/replication/trace/check.js';
import type { TraceEvent } from '../../../../src/topics/replication/trace/event.js';
import { Backlog } from '../../../../src/topics/replication/trace/order.js';
import { draws, premise, slowLaw } from '../../../law.js';
import { chosenValues } from '../../../oracle/replication-trace.js';
import { merged, ndjson, outcome, paxos } from './log.js';
import { mutated } from './mutated.js';
import { recorded } from './recorded.js';

const MESSAGES = ['prepare', 'promise', 'propose', 'accept', 'chosen'];
const ofServers = (events: readonly TraceEvent[]) => events.filter((it) => 'server' in it);
const canMove = (events: readonly TraceEvent[]): boolean =>
  events.length > 0 &&
  events.every(({ event }) => !['truncate', 'reconfigure', 'snapshot'].includes(event));

slowLaw([recorded, fc.array(fc.nat(300))], { numRuns: draws(200) })(
  'a correct Multi-Paxos run is accepted when its logs are merged by skewed clocks',
  async ({ header, events }, skews) => {
    fc.pre(canMove(events));
    const log = merged(ofServers(events), header.servers, skews);
    expect(await outcome(log, { ...header, order: 'servers' })).toBe('accepted');
  },
);

slowLaw([recorded, fc.nat()], { numRuns: draws(200) })(
  'with "order":"received", a correct run is accepted however its messages are delayed',
  async ({ header, events }, seed) => {
    fc.pre(canMove(events));
    const random = new Random(seed);
    const log = events
      .map((event, i) => ({
        event,
        time: i + (MESSAGES.includes(event.event) ? random.below(50) : 0),
      }))
      .sort((a, b) => a.time - b.time)
      .map(({ event }) => event);
    expect(await outcome(log, { ...header, order: 'received' })).toBe('accepted');
  },
);

slowLaw([mutated, fc.constantFrom('servers', 'received')], { numRuns: 200 })(
  'no "order" setting accepts a trace with two chosen values in one slot',
  async (trace, order) => {
    const slots = trace.events.flatMap((it) => ('slot' in it ? it.slot : []));
    if (premise([...new Set(slots)].some((slot) => chosenValues(trace, slot).length > 1)))
      expect(await outcome(trace.events, { ...trace.header, order })).not.toBe('accepted');
  },
);

const RECEIVED = { servers: ['a'], order: 'received' } as const;

test('reordered promises pass only with "order":"received", which skips some rules', async () => {
  const log = ndjson(paxos('a promise 2; a promise 1'));
  expect(await checkTrace(log, { servers: ['a'] })).toMatchObject({
    diagnostic: { hint: expect.stringContaining('"order":"received"') },
  });
  expect(await checkTrace(log, RECEIVED)).toMatchObject({
    kind: 'accepted',
    remarks: [expect.stringContaining('promise-not-higher')],
  });
});

const REPORTED = 'a promise 1; a promise 2 accepted=[1:1:x]';

test.each([
  [
    'a broken promise',
    'a promise 1; a promise 2; a accept 1 1 x',
    '2 trace.promise-hides-accepted',
  ],
  ['a lost acceptance', `${REPORTED}; a accept 2 1 x`, 'accepted'],
  ['a report that is ignored', `${REPORTED}; a accept 2 1 y`, '3 trace.propose-not-highest'],
  ['a repeated promise', 'a promise 1 accepted=[1:1:x]; a accept 1 1 x; a promise 1', 'accepted'],
])('with "order":"received", %s (%s) has the result: %s', async (_, log, expected) => {
  expect(await outcome(paxos(log), RECEIVED)).toBe(expected);
});

test('at most 200 MB of a log are buffered for reordering', () => {
  const record = { value: {}, line: 1, column: 1, text: ' '.repeat(1e6), parser: undefined };
  const backlog = new Backlog();
  const halts = Array.from({ length: 201 }, () => backlog.add({ event: {}, record }));
  expect(halts.findIndex((it) => it?.fault.code === 'trace.order')).toBe(200);
});
