import fc from 'fast-check';
import { expect, test } from 'vitest';
import { traceAnswer } from '../../../../src/topics/replication/report/trace-answer.js';
import { checkTrace } from '../../../../src/topics/replication/trace/check.js';
import type { TraceEvent, TraceHeader } from '../../../../src/topics/replication/trace/event.js';
import { draws, law, premise } from '../../../law.js';
import { chosenValues } from '../../../oracle/replication-trace.js';
import { BUGS, runInstances } from './instances.js';
import { ndjson, outcome, paxos, recording } from './log.js';
import { mutated } from './mutated.js';
import { recorded } from './recorded.js';

const MAPPED = { servers: ['a', 'b', 'c'], mapping: {} };
const REMARK = 'Not checked without "accepted"';
const CHANGE = 'a promise 1; b promise 1; a accept 1 1 x; b accept 1 1 x; b promise 2; c promise 2';

const withoutReports = (events: readonly TraceEvent[]) =>
  events.map((event) => ({ ...event, accepted: undefined }));
const order = fc.constantFrom<Partial<TraceHeader>>(
  {},
  { order: 'servers' },
  { order: 'received' },
);

test('a leader change passes with a remark if no promise has an "accepted" field', async () => {
  const verdict = await checkTrace(ndjson(paxos(`${CHANGE}; c accept 2 1 x`)), MAPPED);
  expect(traceAnswer('log', verdict).data).toMatchObject({
    verdict: 'accepted',
    conclusion: expect.stringContaining(REMARK),
    remarks: [expect.stringContaining(REMARK)],
  });
});

test('without "accepted" fields, a proposal is still checked against logged votes', async () => {
  const log = paxos(`${CHANGE}; c accept 2 1 y`);
  expect(await outcome(log, MAPPED)).toBe('7 trace.propose-not-highest');
});

test('in sameview’s format, a promise without "accepted" claims to have no votes', async () => {
  const { servers } = MAPPED;
  expect(await outcome(paxos(CHANGE), { servers })).toBe('5 trace.promise-hides-accepted');
});

test('once any promise has "accepted", an earlier promise without it is rejected', async () => {
  const log = paxos(`${CHANGE}; c accept 2 1 x; a promise 3 accepted=[1:1:x]`);
  const { verdict, steps, wrong } = await recording(log, MAPPED);
  expect(verdict).toMatchObject({
    diagnostic: { code: 'trace.promise-hides-accepted', at: { line: 5 } },
    summary: { events: 4 },
  });
  expect([...steps.map(({ event }) => event), wrong]).toEqual(log.slice(0, 5));
});

test('no rule is skipped if a promise has an "accepted" field, even an empty one', async () => {
  const check = (log: string) => checkTrace(ndjson(paxos(log)), MAPPED);
  expect(await check('a promise 1; b promise 1 accepted=[]')).not.toHaveProperty('remarks');
  expect(await check(`c promise 1 accepted=[]; ${CHANGE}`)).toMatchObject({ kind: 'rejected' });
});

law([recorded, order], { numRuns: draws(200) })(
  'a correct run is accepted when its promises have no "accepted" fields',
  async ({ header, events }, more) => {
    fc.pre(events.length > 0);
    const mapped = { ...header, ...more, mapping: {} };
    expect(await outcome(withoutReports(events), mapped)).toBe('accepted');
  },
);

const buggy = fc
  .tuple(fc.noBias(fc.nat()), fc.constantFrom(...BUGS))
  .map(([seed, bug]) => runInstances(seed, bug));

law([fc.oneof(buggy, mutated), order], { numRuns: draws(400) })(
  'a run that chooses two values is not accepted even without "accepted" fields',
  async (trace, more) => {
    if (!premise([1, 2, 3, 4, 5].some((slot) => chosenValues(trace, slot).length > 1))) return;
    const mapped = { ...trace.header, ...more, mapping: {} };
    expect(await outcome(withoutReports(trace.events), mapped)).not.toBe('accepted');
  },
);
