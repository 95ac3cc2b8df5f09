import { expect, test } from 'vitest';
import { traceSlots } from '../../../../src/topics/replication/report/trace-slots.js';
import { checkTrace } from '../../../../src/topics/replication/trace/check.js';
import type { TraceEvent, TraceHeader } from '../../../../src/topics/replication/trace/event.js';
import { TraceChecker } from '../../../../src/topics/replication/trace/paxos/checker.js';
import { draws, law } from '../../../law.js';
import { chosenValues, firstBroken } from '../../../oracle/replication-trace.js';
import { firstFault, ndjson, outcome, paxos, recording } from './log.js';
import { mutated } from './mutated.js';

const HEADER: TraceHeader = { servers: ['a', 'b', 'c'] };
const LED = 'a promise 1.a; b promise 1.a';

/** a accepts x in ballot 1.a, and again in ballot 2.b. */
const TWICE = `${LED}; a accept 1.a 1 x; a promise 2.b accepted=[1:1.a:x]; c promise 2.b;
  a accept 2.b 1 x`;
const EARLIER = 'a promise 3.c accepted=[1:1.a:x]';
const QUORUM = 'b accept 1.a 1 x';

test.each([
  [`${TWICE}; ${QUORUM}; ${EARLIER}`, undefined],
  [`${TWICE}; ${QUORUM}; a crash; a recover; ${EARLIER}`, undefined],
  [`${TWICE}; ${EARLIER}; ${QUORUM}`, 'trace.promise-hides-accepted'],
  [`${TWICE}; c accept 2.b 1 x; ${EARLIER}`, 'trace.promise-hides-accepted'],
  [`${TWICE}; ${QUORUM}; a promise 3.c`, 'trace.promise-hides-accepted'],
  [`${TWICE}; ${QUORUM}; ${EARLIER}; c promise 3.c; c accept 3.c 1 y`, 'trace.propose-not-highest'],
])('a promise may report an earlier ballot only if it chose the value: %#', (log, code) => {
  const events = paxos(log);
  const found = firstFault(new TraceChecker(HEADER), events);
  expect(found?.code).toBe(code);
  expect(found?.index).toBe(firstBroken({ header: HEADER, events })?.index);
});

test('in a merged log, the quorum for an earlier ballot may follow the promise', async () => {
  const header: TraceHeader = { ...HEADER, order: 'servers' };
  const events = paxos(`${TWICE}; ${EARLIER}; ${QUORUM}`);
  expect(chosenValues({ header, events }, 1)).toHaveLength(1);
  expect(await outcome(events, header)).toBe('accepted');
  expect(await outcome(events.slice(0, -1), header)).toBe('7 trace.promise-hides-accepted');
});

/** Omits the value of each "accept" whose proposal an earlier line shows. */
function withBareAccepts(events: readonly TraceEvent[]) {
  const shown = new Set<string>();
  return events.map((it) => {
    if (it.event !== 'propose' && it.event !== 'accept') return it;
    const key = JSON.stringify([it.ballot, it.slot, it.value]);
    if (it.event === 'accept' && shown.has(key)) return { ...it, value: undefined };
    shown.add(key);
    return it;
  });
}

law([mutated], { numRuns: draws(400) })(
  'omitting the values that earlier lines show does not change the verdict',
  ({ header, events }) => {
    expect(firstFault(new TraceChecker(header), withBareAccepts(events))).toEqual(
      firstFault(new TraceChecker(header), events),
    );
  },
);

test.each<[string, Partial<TraceHeader>, string]>([
  ['a propose 1.a 1 x; a accept 1.a 1; b accept 1.a 1; a chosen 1 x', {}, 'accepted'],
  ['a accept 1.a 1 x; b accept 1.a 1; a chosen 1 y', {}, '5 trace.chosen-differs'],
  ['b promise 2.c; b accept 1.a 1', {}, '4 trace.accept-below-promise'],
  ['b accept 1.a 1; a propose 1.a 1 x', {}, '3 format.schema'],
  ['b accept 1.a 1; a propose 1.a 1 x', { mapping: {} }, '3 trace.mapping'],
  ['b accept 1.a 1; a propose 1.a 1 x', { order: 'servers' }, 'accepted'],
  ['b accept 1.a 1; a propose 1.a 1 x', { order: 'received' }, 'accepted'],
])('an accept without a value, in "%s" with %j, gives %s', async (log, more, expected) => {
  expect(await outcome(paxos(`${LED}; ${log}`), { ...HEADER, ...more })).toBe(expected);
});

test('the table of slots shows the proposed value for an accept that omits it', async () => {
  const log = `${LED}; a propose 1.a 1 x; a accept 1.a 1; b promise 2.c; b accept 1.a 1`;
  const { steps } = traceSlots(await recording(paxos(log), HEADER), {});
  expect(steps.map(({ words }) => words).filter((it) => it.includes('accepts'))).toEqual([
    'a accepts "x" for slot 1',
    'b accepts a proposal for slot 1',
  ]);
});

const FIVE = { servers: [...'abcde'] };

test.each([
  ['b promise 1.a; a propose 1.a 1 x', HEADER, 'if a counts its own promise'],
  ['b promise 1.a; b accept 1.a 1 x', HEADER, 'if a counts its own promise'],
  ['b promise 1; a propose 1 1 x', HEADER, 'if a counts its own promise'],
  [`${LED}; b accept 1.a 1 x; a chosen 1 x`, HEADER, 'if a counts its own vote'],
  [`${LED}; b accept 1.a 1 x; c execute 1 x`, HEADER, 'if a counts its own vote'],
  ['a promise 1.a; a propose 1.a 1 x', HEADER, 'wait for promises'],
  ['b promise 1.a; a propose 1.a 1 x', FIVE, 'wait for promises'],
  [`${LED}; a accept 1.a 1 x; a chosen 1 x`, HEADER, 'wait until a quorum'],
  [`${LED}; a propose 1.a 1 x; a chosen 1 x`, HEADER, 'wait until a quorum'],
])('the hint for "%s" with %j starts with "%s"', async (log, header, start) => {
  expect(await checkTrace(ndjson(paxos(log)), header)).toMatchObject({
    kind: 'rejected',
    diagnostic: { hint: expect.stringMatching(`^${start}`) },
  });
});
