import { expect, test } from 'vitest';
import { checkTrace } from '../../../src/replication/trace/check.js';
import { ndjson, outcome } from './log.js';

/** Server 1 leads term 2, unless a line says otherwise. All start with three entries. */
function line(nid: number, name: string, log: number, more: object = {}) {
  const role = nid === 1 && name !== 'BecomeCandidate' ? 'StateLeader' : 'StateFollower';
  const usual = { state: { term: 2, commit: 3 }, conf: [['1', '2', '3'], []] };
  return { level: 'debug', event: { name, nid: `${nid}`, role, log, ...usual, ...more } };
}

const msg = (type: string, to: number, index = 0) => ({
  msg: { type, term: 2, to: `${to}`, index },
});
const vote = (to: number) => line(2, 'SendRequestVoteResponse', 3, msg('MsgVoteResp', to));
const ack = (index: number) =>
  line(2, 'SendAppendEntriesResponse', index, msg('MsgAppResp', 1, index));
const commit = (index: number, more = {}) =>
  line(1, 'Commit', index, { state: { term: 2, commit: index }, ...more });
const ready = (nid: number, log: number) => line(nid, 'Ready', log);
const restart = line(2, 'InitState', 3);

const ASKED = [line(1, 'BecomeCandidate', 3), line(1, 'Ready', 3, { role: 'StateCandidate' })];
const LED = [
  ...ASKED,
  vote(1),
  ready(2, 3),
  line(1, 'BecomeLeader', 3),
  line(1, 'Replicate', 3),
  ready(1, 4),
];
const STORED = [...LED, ack(4), ready(2, 4)];
const RIGHT = [...STORED, commit(4)];

test.each([
  ['as it is', RIGHT],
  ['without Ready', RIGHT.filter(({ event }) => event.name !== 'Ready')],
  ['without the fields of a logger', RIGHT.map(({ event }) => event)],
  ['among other lines', RIGHT.flatMap((it) => [{ level: 'info', msg: 'hello' }, it])],
])('a trace of etcd is read %s', async (_, lines) => {
  expect(await checkTrace(ndjson(lines))).toMatchObject({
    kind: 'accepted',
    summary: { servers: 3, chosen: 1 },
  });
});

test('its files may stand one after the other, if a header says so', async () => {
  const lines = RIGHT.toSorted((a, b) => Number(b.event.nid) - Number(a.event.nid));
  expect(await outcome(lines)).toBe('1 trace.start');
  expect(await outcome(lines, { protocol: 'raft', servers: ['1', '2'], order: 'servers' })).toBe(
    'accepted',
  );
});

test.each([
  ['a restart undoes a vote that was not stored', [...ASKED, vote(1), restart, vote(3)]],
  [
    'an entry that is not traced shows in the last index',
    [...LED, ready(1, 5), ack(5), ready(2, 5), commit(5)],
  ],
])('%s', async (_, lines) => {
  expect(await outcome(lines)).toBe('accepted');
});

test.each([
  ['trace.voted-twice', [...LED, restart, vote(3)]],
  ['trace.commit-without-quorum', [...LED, commit(4)]],
  [
    'trace.commit-without-quorum',
    [
      ...LED,
      line(1, 'Ready', 4, { conf: [['3'], ['1', '2', '3']] }),
      ack(4),
      ready(2, 4),
      commit(4, { conf: [['3'], ['1', '2', '3']] }),
    ],
  ],
  ['trace.append-unknown', [...LED, ack(1e15)]],
  ['trace.append-past-gap', [...LED, ready(1, 1e15)]],
  [
    'trace.append-past-gap',
    [...LED, ready(1, 5), line(2, 'ReceiveAppendEntriesRequest', 3, msg('MsgApp', 2, 4)), ack(5)],
  ],
  ['trace.log-forgotten', [...STORED, restart]],
  ['trace.committed-removed', [...STORED, ready(2, 3)]],
  ['trace.start', [...LED, line(3, 'BecomeCandidate', 9)]],
  ['format.schema', [...LED, line(1, 'Ready', 4, { conf: null })]],
])('%s is found in it (%#)', async (code, lines) => {
  expect(await outcome(lines)).toBe(`${lines.length} ${code}`);
});
