import { describe, expect, test } from 'vitest';
import type { Position } from '../../../../src/support/input/diagnostic.js';
import { checkTrace } from '../../../../src/topics/replication/trace/check.js';
import { TRACE_RULES } from '../../../../src/topics/replication/trace/paxos/rules.js';
import { RAFT_RULES } from '../../../../src/topics/replication/trace/raft/rules.js';
import { INPUT_FAULTS } from '../../../../src/topics/replication/trace/rule.js';
import type { KnownCode } from '../../../known-code.js';
import { type ByCode, rowsOf } from '../../../refusals.js';
import { ndjson, outcome, paxos } from './log.js';

/**
 * A trace that must be refused; the title says what went wrong in the system, or in the log of it.
 * `at` is the line, and what leads to the part of it that is at fault: a #pointer, or :column where
 * the line is no JSON.
 */
interface Reject {
  readonly title: string;
  readonly kind: 'rejected' | 'invalid' | 'incomplete';
  readonly code: KnownCode;
  readonly at: string;
  readonly text: string;
}

const VOTE = '{"event":"vote","server":"p0","term":1,"candidate":"p1"}';
const HEADER = '{"format":"sameview/replication-trace","version":1,"servers":["p0","p1","p2"]}';

/** Lines of JSON stay as they are; other texts are events in short. */
const lines = (...all: readonly string[]): string =>
  all.map((it) => (it.startsWith('{') ? `${it}\n` : ndjson(paxos(it)))).join('');

/** The usual header with more fields. */
const headerWith = (fields: string): string => `${HEADER.slice(0, -1)},${fields}}`;

type Traces = ByCode<ReturnType<typeof at>>;

function at(place: string, title: string, log: readonly string[]) {
  return { at: place, title, text: lines(...log) };
}

function rejects(kind: Reject['kind'], traces: Traces): readonly Reject[] {
  return rowsOf(traces).map(([code, row]) => ({ ...row, kind, code }));
}

/** p0 leads ballot the promises of p0 and p1. */
const LED = 'p0 promise 1.p0; p1 promise 1.p0';
/** … and has a value chosen in a slot. */
const agreed = (slot: number, value: string) =>
  `p0 accept 1.p0 ${slot} ${value}; p1 accept 1.p0 ${slot} ${value}`;

/** What went wrong, the events behind the usual header, and how the last of them is rejected. */
const BROKEN = `
a server begins a ballot that belongs to another server
  p1 prepare 1.p0 => trace.ballot-of-another #/ballot
all servers number their ballots 1, 2, 3 …
  p0 prepare 1; p1 prepare 1 => trace.ballot-of-another #/ballot
a server that does not lead proposes in the ballot of the leader
  p0 prepare 1; p0 promise 1; p1 promise 1; p1 propose 1 1 x => trace.ballot-of-another #/ballot
the number of the last ballot is not in stable storage
  p0 prepare 1.p0; p0 crash; p0 recover; p0 prepare 1.p0 => trace.ballot-reused #/ballot
a restarted leader continues in its old ballot, as if it remembered its proposals
  p0 prepare 1.p0; ${LED}; p0 propose 1.p0 1 x; p0 crash; p0 recover; p0 propose 1.p0 2 y
  => trace.ballot-reused #/ballot
the ballot counter decreases
  p0 prepare 2.p0; p0 prepare 1.p0 => trace.ballot-not-higher #/ballot
an operator adds a server by hand
  - reconfigure 2 command=1 acceptors=[p0,p1] => trace.reconfigured-unchosen #/command
a server makes itself the only voter before anything is chosen
  - reconfigure 1 command=0 acceptors=[p0] => trace.reconfigured-unchosen #/command
a command changes the voters of its own slot
  ${LED}; ${agreed(1, 'change')}; - reconfigure 1 command=1 acceptors=[p0,p1]
  => trace.reconfigured-unchosen #/command
the leader has already used the slot in which a reconfiguration takes effect
  ${LED}; ${agreed(1, 'change')}; p0 accept 1.p0 2 x; - reconfigure 2 command=1 acceptors=[p0,p1]
  => trace.reconfigured-late #/slot
the old voters still count after a change
  ${LED}; ${agreed(1, 'change')}; p2 promise 1.p0; - reconfigure 2 command=1 acceptors=[p2];
  p0 chosen 2 x => trace.chosen-without-quorum #/value
a single acceptance is treated as a quorum
  ${LED}; p1 accept 1.p0 1 x; p0 chosen 1 x => trace.chosen-without-quorum #/value
acceptances of the same value in two ballots are added up
  ${LED}; p0 accept 1.p0 1 x; p1 promise 2.p2 accepted=[]; p2 promise 2.p2 accepted=[];
  p1 accept 2.p2 1 x; p0 chosen 1 x => trace.chosen-without-quorum #/value
a learner names a ballot in which the value was not chosen
  ${LED}; ${agreed(1, 'x')}; p0 chosen 1 x ballot=3.p1 => trace.chosen-without-quorum #/value
the logs were merged by clocks that disagree
  p1 promise 1.p0; p0 prepare 1.p0 => trace.promise-before-prepare #/ballot
an acceptor answers a prepare with a lower ballot than it has promised
  p1 promise 2.p2; p1 promise 1.p0 => trace.promise-not-higher #/ballot
one slot of many was promised to another server
  p1 promise 1.p0 from=4; p1 promise 2.p2 slots=[7]; p1 promise 2.p0 slots=[2] from=5
  => trace.promise-not-higher #/ballot
an acceptor promises a ballot below one that it accepted without a promise
  ${LED}; p2 accept 1.p0 1 x; p2 promise 0.p1 => trace.promise-not-higher #/ballot
promises are kept in memory only
  p1 promise 2.p2; p1 crash; p1 recover; p1 promise 1.p0 => trace.promise-forgotten #/ballot
after a crash an acceptor accepts a ballot below its promise
  ${LED}; p1 promise 2.p2; p1 crash; p1 recover; p1 accept 1.p0 1 x
  => trace.promise-forgotten #/ballot
a promise does not report the accepted values
  ${LED}; p1 accept 1.p0 3 x; p1 promise 2.p2 => trace.promise-hides-accepted #
only the listed slots are looked up, not those from 16 on
  ${LED}; p1 accept 1.p0 17 x; p1 promise 2.p2 from=16 accepted=[]
  => trace.promise-hides-accepted #/accepted
the first value that was accepted is reported, not the last
  ${LED}; p1 accept 1.p0 1 x; p0 promise 2.p2 accepted=[]; p2 promise 2.p2 accepted=[];
  p1 accept 2.p2 1 y; p1 promise 3.p0 accepted=[1:1.p0:x] => trace.promise-hides-accepted #/accepted
accepted values are kept in memory only
  ${LED}; p1 accept 1.p0 3 x; p1 crash; p1 recover; p1 promise 2.p2 => trace.accepted-forgotten #
after a crash an acceptor does not know what it has accepted
  ${LED}; p1 promise 2.p2; p0 promise 2.p2; p2 accept 2.p2 1 x; p2 crash; p2 recover;
  p2 accept 1.p0 1 y => trace.accepted-forgotten #/ballot
a promise reports what others have accepted
  ${LED}; p1 promise 2.p2 accepted=[1:1.p0:x]
  => trace.promise-reports-unaccepted #/accepted/0/ballot
a value is reported with the ballot of the promise instead of its own
  ${LED}; p1 accept 1.p0 1 x; p1 promise 2.p2 from=1 accepted=[1:2.p2:x]
  => trace.promise-reports-unaccepted #/accepted/0/ballot
values of two slots are mixed up
  ${LED}; p1 accept 1.p0 1 x; p1 accept 1.p0 2 y; p1 promise 2.p2 accepted=[1:1.p0:x,2:1.p0:x]
  => trace.promise-reports-unaccepted #/accepted/1/value
a new leader skips phase 1
  p0 propose 1.p0 1 x => trace.propose-without-quorum #/ballot
a leader counts the answers of one server only
  p0 promise 1.p0; p0 propose 1.p0 1 x => trace.propose-without-quorum #/ballot
a leader fills a gap for which it did not run phase 1; its proposal is not logged
  p0 promise 1.p0 from=16; p1 promise 1.p0 from=16; p1 accept 1.p0 11 null
  => trace.propose-without-quorum #/ballot
a leader counts a server that never promised
  ${LED}; p0 propose 1.p0 1 x promises=[p0,p2] => trace.propose-without-quorum #/promises
a leader counts the same server twice
  ${LED}; p0 propose 1.p0 1 x promises=[p0,p0] => trace.propose-without-quorum #/ballot
a new leader proposes its own value over one that was accepted
  ${LED}; p1 accept 1.p0 1 x; p1 promise 2.p2 accepted=[1:1.p0:x]; p2 promise 2.p2;
  p2 propose 2.p2 1 y => trace.propose-not-highest #/value
of two values that are reported, a leader takes the one with the lower ballot
  ${LED}; p0 accept 1.p0 1 x; p1 promise 2.p2 accepted=[]; p2 promise 2.p2 accepted=[];
  p1 accept 2.p2 1 y; p0 promise 3.p0 accepted=[1:1.p0:x]; p1 promise 3.p0 accepted=[1:2.p2:y];
  p0 propose 3.p0 1 x => trace.propose-not-highest #/value
a leader that has heard of more than a quorum looks at the first two promises only
  ${LED}; p2 accept 1.p0 1 x; p0 promise 2.p1; p1 promise 2.p1; p2 promise 2.p1 accepted=[1:1.p0:x];
  p1 propose 2.p1 1 y promises=[p0,p1,p2] => trace.propose-not-highest #/value
a leader proposes two values for one slot in one ballot
  ${LED}; p0 propose 1.p0 1 x; p0 propose 1.p0 1 y => trace.two-values-in-ballot #/value
a message was damaged on its way to one of the acceptors
  ${LED}; p1 accept 1.p0 1 x#1; p2 accept 1.p0 1 y#1 => trace.two-values-in-ballot #/value
a proposal is logged after its acceptance
  ${LED}; p1 accept 1.p0 1 x; p0 propose 1.p0 1 x => trace.accept-before-propose #/ballot
an acceptor does not compare ballots
  ${LED}; p1 promise 2.p2; p1 accept 1.p0 1 x => trace.accept-below-promise #/ballot
an acceptor compares ballots with its promise, but not with what it has accepted
  ${LED}; p1 promise 2.p2; p0 promise 2.p2; p2 accept 2.p2 1 x; p2 accept 1.p0 1 y
  => trace.accept-below-accepted #/ballot
a learner mixes up slots
  ${LED}; ${agreed(1, 'x')}; p2 chosen 1 y => trace.chosen-differs #/value
a chosen slot is executed before the slots that precede it
  ${LED}; ${agreed(2, 'x')}; p0 execute 2 x => trace.execute-past-gap #/slot
a leader executes what it has only proposed
  ${LED}; p0 accept 1.p0 1 x; p0 execute 1 x => trace.execute-unchosen #/slot
a replica executes the wrong command
  ${LED}; ${agreed(1, 'x')}; p2 execute 1 null => trace.execute-differs #/value
a replica executes a slot whenever it hears that it is chosen
  ${LED}; ${agreed(1, 'x')}; p0 execute 1 x; p0 execute 1 x => trace.executed-twice #/slot
after a crash the log is replayed on a state that has survived
  ${LED}; ${agreed(1, 'x')}; p0 execute 1 x; p0 crash; p0 recover; p0 execute 1 x
  => trace.executed-twice #/slot
a request that a client has retried is executed twice
  ${LED}; ${agreed(1, 'x#1')}; ${agreed(2, 'x#1')}; p0 execute 1 x#1; p0 execute 2 x#1
  => trace.request-executed-twice #/value
a replica skips a client’s first request as a duplicate
  ${LED}; ${agreed(1, 'x#1')}; p0 execute 1 x#1 skipped=true => trace.request-skipped #/skipped
two replicas disagree about which request is outdated
  ${LED}; ${agreed(1, 'x#2')}; ${agreed(2, 'x#1')}; p0 execute 1 x#2; p1 execute 1 x#2;
  p0 execute 2 x#1; p1 execute 2 x#1 skipped=true => trace.execution-diverges #/skipped
a server acts after its crash was logged
  p1 crash; p1 promise 1.p0 => trace.crashed-acts #/server
the recovery was not logged
  p1 crash; p1 crash => trace.crashed-twice #/server
the crash was not logged
  p1 recover => trace.recovered-uncrashed #/server
a server recovers with more executed slots than it had
  p1 crash; p1 recover executed=3 => trace.recovered-ahead #/executed
a snapshot holds a state that no server has reached
  p1 install 1 => trace.snapshot-unexecuted #/slot
the log is truncated before it is executed
  ${LED}; - truncate 1 => trace.snapshot-unexecuted #/slot
a server accepts a value for a truncated slot
  ${LED}; ${agreed(1, 'x')}; p0 execute 1 x; - truncate 1; p2 accept 1.p0 1 x
  => trace.truncated #/slot
`;

function brokenRule(row: string): Reject {
  const [, title, log, code, pointer] = /^(.+)\n([\s\S]+) => (\S+) (\S+)$/.exec(row)!;
  const place = `${log!.split(';').length + 1} ${pointer}`;
  return { kind: 'rejected', code: code as KnownCode, ...at(place, title!, [HEADER, log!]) };
}

/** Logs that are not traces. */
const INVALID: Traces = {
  'trace.unknown-server': [
    at('2 #/server', 'a server is not in the header', [HEADER, 'p3 prepare 1.p3']),
    at('2 #/ballot', 'a ballot’s owner is not in the header', [HEADER, 'p0 promise 1.p3']),
    at('4 #/promises/1', 'a quorum member is not in the header', [
      HEADER,
      `${LED}; p0 propose 1.p0 1 x promises=[p0,p3]`,
    ]),
    at('1 #/weights/p3', 'a weight of a server that does not exist', [
      headerWith('"weights":{"p3":2}'),
    ]),
  ],
  'trace.ballot-kind': [
    at('3 #/ballot', 'two versions log ballots differently', [
      HEADER,
      'p0 prepare 4',
      'p1 prepare 5.p1',
    ]),
  ],
  'trace.servers': [at('1 #/servers/1', 'a server is listed twice', [HEADER.replace('p1', 'p0')])],
  'trace.quorum-size': [
    at('1 #/quorum', 'a quorum of no servers', [headerWith('"quorum":0')]),
    at('1 #/quorum/accepts', 'a quorum of more servers than there are', [
      headerWith('"quorum":{"promises":2,"accepts":4}'),
    ]),
  ],
  'format.syntax': [
    at('1:1', 'nothing was logged', []),
    at('3:27', 'a line before the last is cut off', [
      HEADER,
      'p0 crash',
      '{"event":"crash","server":',
      'p1 crash',
    ]),
  ],
  'format.version': [
    at('1 #/version', 'the log has a newer format version', [HEADER.replace('1,', '2,')]),
  ],
  'format.schema': [
    at('1 #/format', 'the file is not a trace', ['{"format":"sameview/run","version":1}']),
    at('1 #', 'the header is missing', ['p0 prepare 1.p0']),
    at('1 #/servers', 'no servers', [HEADER.replace('"p0","p1","p2"', '')]),
    at('2 #/event', 'an event has an unknown name', [
      HEADER,
      '{"event":"propagate","server":"p0"}',
    ]),
    at('2 #', 'a field is missing', [HEADER, 'p0 accept 1.p0 1']),
    at('2 #/ballot', 'a ballot is written like a version', [HEADER, 'p0 prepare v1']),
    at('2 #/when', 'an event has an unknown field', [HEADER, 'p0 crash when=12']),
  ],
  'trace.mapping': [
    at('2:1', 'the log lacks a field that the mapping names', [
      headerWith('"mapping":{"fields":{"server":"node"}}'),
      '{"event":"crash","host":"p0"}',
    ]),
  ],
  'trace.protocol': [
    at('2:1', 'a Raft log does not declare its protocol', [HEADER, VOTE]),
    at('3:1', 'a mapping would skip Raft votes', [headerWith('"mapping":{}'), 'p1 crash', VOTE]),
    at('2:1', 'a mapping turns Raft votes into promises', [
      headerWith('"mapping":{"events":{"vote":"promise"},"fields":{"ballot":"term"}}'),
      VOTE,
    ]),
    at('2:1', 'a Multi-Paxos log is declared as Raft', [
      headerWith('"protocol":"raft","mapping":{}'),
      'p0 promise 1.p0',
    ]),
    at('1 #/quorum', 'Raft is given a quorum', [headerWith('"protocol":"raft","quorum":2')]),
    at('1 #/voters', 'Multi-Paxos is given voters', [headerWith('"voters":["p0"]')]),
    at('1 #/mapping/events/won', 'a Multi-Paxos mapping produces a Raft event', [
      headerWith('"mapping":{"events":{"won":"lead"}}'),
    ]),
  ],
  'trace.order': [
    at('1 #/order', 'a Raft log has "order":"received"', [
      headerWith('"protocol":"raft","order":"received"'),
    ]),
    at('2 #/event', 'a merged log has an event without a server', [
      headerWith('"order":"servers"'),
      '{"event":"truncate","slot":1}',
    ]),
  ],
  'trace.start': [
    at('1 #/event/name', 'an etcd trace begins in the middle of a run', [
      '{"event":{"name":"Commit","nid":"1","role":"StateLeader","state":{"term":2,"commit":7},' +
        '"log":7,"conf":[["1"],[]]}}',
    ]),
  ],
  'trace.wrong-role': [
    at('2 #/server', 'a server promises although it is not listed as an acceptor', [
      headerWith('"roles":{"acceptors":["p1","p2"]}'),
      'p0 promise 1.p0',
    ]),
  ],
  'trace.slot-range': [
    at('2 #/slot', 'slots are counted from 0, and the header does not say so', [
      HEADER,
      '{"event":"chosen","server":"p0","value":"x","slot":0}',
    ]),
  ],
  'format.duplicate-key': [
    at('2:32', 'a field is given twice', [HEADER, '{"event":"crash","server":"p0","server":"p1"}']),
  ],
};

const REJECTS: readonly Reject[] = [
  ...BROKEN.trim()
    .split(/\n(?! )/)
    .map(brokenRule),
  ...rejects('rejected', {
    'trace.quorums-disjoint': [
      at('1 #/quorum', 'a quorum is only half of the servers', [
        headerWith('  "quorum":2').replace('"p2"', '"p2","p3"'),
      ]),
      at('1 #/quorum', 'the phase 1 and phase 2 quorums need not intersect', [
        headerWith('"quorum":{"promises":2,"accepts":1}'),
      ]),
    ],
    'trace.ballot-below-first': [
      at('2 #/ballot', 'a server begins a ballot below that of the first leader', [
        headerWith('"firstBallot":"1.p1"'),
        'p0 prepare 1.p0',
      ]),
    ],
  }),
  ...rejects('invalid', INVALID),
  ...rejects('incomplete', {
    'trace.unchecked': [at('1:1', 'the system has logged nothing but the header', [HEADER])],
  }),
];

describe.each(REJECTS)('a trace gets $code at $at', ({ title, kind, code, at, text }) => {
  test(title, async () => {
    const verdict = await checkTrace(text);
    if (verdict.kind === 'accepted') throw new Error('it is accepted');
    const { code: found, at: place } = verdict.diagnostic;
    expect([verdict.kind, found, placeIn(text, place)]).toEqual([kind, code, at]);
  });
});

/**
 * A place in the words of the table; where it has a pointer, the column must be that of what the
 * pointer leads to.
 */
function placeIn(text: string, at: Position | undefined): string {
  const { line = 0, column = 0, pointer } = at ?? {};
  if (pointer === undefined) return `${line}:${column}`;
  const whole = text.split('\n')[line - 1] ?? '';
  const keys = pointer.split('/').slice(1);
  const part = keys.reduce<unknown>(
    (value, key) => (value as Record<string, unknown>)[key],
    JSON.parse(whole),
  );
  expect(whole.slice(column - 1, column - 1 + JSON.stringify(part).length)).toBe(
    JSON.stringify(part),
  );
  return `${line} #${pointer}`;
}

test('every rule and input error has a trace that triggers it', () => {
  const codes: readonly string[] = [...Object.keys(TRACE_RULES), ...INPUT_FAULTS];
  expect(codes.filter((code) => !REJECTS.some((reject) => reject.code === code))).toEqual([]);
});

test('the hints for the rules that OmniPaxos and Zab do not follow name those protocols', () => {
  for (const hint of [
    TRACE_RULES['trace.propose-not-highest'],
    RAFT_RULES['trace.commit-old-term'],
  ])
    expect(hint).toMatch(/OmniPaxos.*Zab.*not supported/);
});

test('a proposal that does not list its promises may rely on any quorum', async () => {
  const { text } = REJECTS.find(({ title }) => title.includes('more than a quorum'))!;
  expect(await outcome(text.replace(',"promises":["p0","p1","p2"]', ''))).toBe('accepted');
});

test('a request older than its client’s latest may be either executed or skipped', async () => {
  const chosen = ['x#3', 'x#1', 'x#2'].map((value, i) => agreed(i + 1, value));
  const executed = 'p0 execute 1 x#3; p0 execute 2 x#1; p0 execute 3 x#2 skipped=true';
  expect(await outcome(lines(HEADER, LED, ...chosen, executed))).toBe('accepted');
});
