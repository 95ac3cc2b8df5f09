import { expect, test } from 'vitest';
import { verifyTrace } from '../../../src/replication/trace/check.js';
import type { TraceHeader } from '../../../src/replication/trace/event.js';
import { ndjson } from './log.js';

const HEADER: TraceHeader = { protocol: 'raft', servers: [...'abc'] };
const START = { ...HEADER, start: { index: 708, term: 4, leader: 'a' } };

const append = (server: string, index: number, term = 4, value = `x${index}`) => {
  return { event: 'append', server, index, term, value };
};
const execute = (server: string, index: number) => ({ event: 'execute', server, index });
const check = (events: readonly object[], header = HEADER) =>
  verifyTrace(ndjson(events), { header, mayReadAhead: true });

/** A healthy run with two leaders, in which c lags three entries behind. */
const HEALTHY = [
  { event: 'vote', server: 'b', term: 1, candidate: 'a' },
  { event: 'lead', server: 'a', term: 1 },
  ...Array.from({ length: 24 }, (_, i) => i + 1).flatMap((i) => {
    const [term, leader, follower] = i <= 14 ? [1, 'a', 'b'] : [2, 'b', 'a'];
    const claim = { lastIndex: 14, lastTerm: 1 };
    const election = [
      { event: 'vote', server: 'a', term: 2, candidate: 'b', ...claim },
      { event: 'lead', server: 'b', term: 2 },
    ];
    return [
      ...(i === 15 ? election : []),
      ...[append(leader, i, term), append(follower, i, term), execute(leader, i)],
      execute(follower, i),
      ...(i > 3 ? [append('c', i - 3, i - 3 <= 14 ? 1 : 2), execute('c', i - 3)] : []),
    ];
  }),
];

test('every excerpt of a healthy run gets a header with which it is accepted', async () => {
  expect(await check(HEALTHY)).toMatchObject({ kind: 'accepted' });
  for (let from = 30; from < HEALTHY.length - 12; from++) {
    const verdict = await check(HEALTHY.slice(from));
    if (verdict.kind !== 'invalid') return expect.fail(`excerpt ${from} is ${verdict.kind}`);
    expect(verdict.diagnostic).toMatchObject({ code: 'trace.start' });
    const header = JSON.parse(/\{.*/.exec(verdict.diagnostic.hint!)![0]);
    expect(await check(HEALTHY.slice(from), header), `${from}`).toMatchObject({ kind: 'accepted' });
  }
});

test('a header without the leader gets one that names it', async () => {
  const start = { index: 708, term: 4 };
  const verdict = await check([append('a', 709), append('b', 709)], { ...HEADER, start });
  const hint = expect.stringContaining(JSON.stringify(START.start));
  expect(verdict).toMatchObject({ kind: 'invalid', diagnostic: { hint } });
});

test.each([
  ['trace.commit-without-quorum', [append('a', 709), execute('a', 709)]],
  ['trace.append-unknown', [append('b', 709)]],
  ['trace.two-values-in-entry', [append('a', 709), append('b', 709, 4, 'y')]],
  ['trace.start', [append('b', 708, 5)]],
])('an excerpt is still checked: %s', async (code, events) => {
  expect(await check(events, START)).toMatchObject({ diagnostic: { code } });
});

test('the verdict counts the events about the time before the excerpt', async () => {
  const verdict = await check([append('c', 700, 3), execute('c', 700), append('a', 709)], START);
  expect(verdict).toMatchObject({ remarks: [expect.stringContaining('2 events about entries')] });
});

test('a copy on a server that is in a later term is named as the missing one', async () => {
  const later = { event: 'vote', server: 'b', term: 9, candidate: 'b' };
  const verdict = await check(
    [later, append('a', 709), append('b', 709), execute('a', 709)],
    START,
  );
  const message = expect.stringContaining('b has moved on to term 9');
  expect(verdict).toMatchObject({ diagnostic: { message } });
});
