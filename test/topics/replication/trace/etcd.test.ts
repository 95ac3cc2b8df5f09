import { expect, test } from 'vitest';
import { checkTrace } from '../../../../src/topics/replication/trace/check.js';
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
])('a correct etcd trace is accepted %s', async (_, lines) => {
  expect(await checkTrace(ndjson(lines))).toMatchObject({
    kind: 'accepted',
    summary: { servers: 3, chosen: 1 },
  });
});

test('the servers’ etcd traces may be concatenated if the header says so', async () => {
  const lines = RIGHT.toSorted((a, b) => Number(b.event.nid) - Number(a.event.nid));
  expect(await outcome(lines)).toBe('1 trace.start');
  expect(await outcome(lines, { protocol: 'raft', servers: ['1', '2'], order: 'servers' })).toBe(
    'accepted',
  );
});

test('a follower that waits for an unelected leader’s entry is not blamed', async () => {
  const lines = [vote(3), ack(4), ready(2, 4), ...LED.filter(({ event }) => event.nid === '1')];
  const header = { protocol: 'raft', servers: ['1', '2'], order: 'servers' } as const;
  expect(await outcome(lines, header)).toBe('6 trace.lead-without-quorum');
});

test.each([
  ['a restart undoes a vote that was not stored', [...ASKED, vote(1), restart, vote(3)]],
  [
    'an entry that is not traced is inferred from the last index',
    [...LED, ready(1, 5), ack(5), ready(2, 5), commit(5)],
  ],
])('an etcd trace is accepted where %s', async (_, lines) => {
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
])('the violation %s is found in an etcd trace (case %#)', async (code, lines) => {
  expect(await outcome(lines)).toBe(`${lines.length} ${code}`);
});

const response = (type: string, from: number, index = 0) => ({
  msg: { type, term: 2, from: `${from}`, to: '1', index },
});
const gotAck = (from: number, index: number) =>
  line(1, 'ReceiveAppendEntriesResponse', index, response('MsgAppResp', from, index));
const gotVote = line(1, 'ReceiveRequestVoteResponse', 3, {
  role: 'StateCandidate',
  ...response('MsgVoteResp', 2),
});
const restartWithout = [restart, line(2, 'BecomeFollower', 3, { state: { term: 1, commit: 3 } })];
const VOTED = [...ASKED, vote(1), ready(2, 3)];
/** Server 2 has entry 4 in memory, but its acknowledgement has not arrived. */
const WRITING = [...VOTED, gotVote, ...STORED.slice(VOTED.length), gotAck(1, 4), ready(1, 4)];
const WRITTEN = [...WRITING, gotAck(2, 4), ready(1, 4)];

/** A line of term 3, which server 3 leads. */
const later = (nid: number, name: string, log: number, sent?: { msg: object }, commit = 3) =>
  line(nid, name, log, {
    role: nid === 3 ? 'StateLeader' : 'StateFollower',
    state: { term: 3, commit },
    ...(sent && { msg: { ...sent.msg, term: 3, to: '3' } }),
  });
/** Server 1 replaces its entry 4 in memory, and restarts with one of the two. */
const REPLACED = [
  ...VOTED,
  gotVote,
  ...LED.slice(VOTED.length),
  later(2, 'SendRequestVoteResponse', 3, response('MsgVoteResp', 2)),
  later(2, 'Ready', 3),
  later(3, 'BecomeLeader', 3),
  later(3, 'Ready', 4),
  later(1, 'SendAppendEntriesResponse', 4, response('MsgAppResp', 1, 4)),
  later(1, 'Ready', 4),
  later(1, 'InitState', 4),
];

test.each([
  ['a received acknowledgement counts as a durable copy', [...WRITTEN, commit(4)]],
  ['a restart may lose an entry that is still being written', [...WRITING, restart]],
  ['an entry that survives a restart is durable', [...WRITING, line(2, 'InitState', 4), commit(4)]],
  ['a restart may lose a vote that no one has received', [...VOTED, ...restartWithout, vote(3)]],
  [
    'a late acknowledgement shows which of two entries has survived',
    [
      ...REPLACED,
      later(3, 'ReceiveAppendEntriesResponse', 4, response('MsgAppResp', 3, 4)),
      later(3, 'ReceiveAppendEntriesResponse', 4, response('MsgAppResp', 1, 4)),
      later(3, 'Commit', 4, undefined, 4),
    ],
  ],
])('an etcd trace with pending writes is accepted because %s', async (_, lines) => {
  expect(await outcome(lines)).toBe('accepted');
});

test.each([
  ['trace.commit-without-quorum', [...WRITING, commit(4)]],
  ['trace.log-forgotten', [...WRITTEN, restart]],
  ['trace.voted-twice', [...WRITING, ...restartWithout, vote(3)]],
])(
  'the violation %s is inferred from the responses that a server received',
  async (code, lines) => {
    expect(await outcome(lines)).toBe(`${lines.length} ${code}`);
  },
);

test('in concatenated logs, an ack may refer to an entry rewritten after a restart', async () => {
  const header = { protocol: 'raft', servers: ['1', '2'], order: 'servers' } as const;
  const lost = [...WRITTEN, restart].toSorted((a, b) => Number(a.event.nid) - Number(b.event.nid));
  expect(await outcome(lost, header)).toBe(`${lost.length} trace.log-forgotten`);
  expect(await outcome([...lost, ack(4), ready(2, 4)], header)).toBe('accepted');
});
