import { describe, expect, test } from 'vitest';
import type { Code } from '../../../src/input/codes.js';
import type { Position } from '../../../src/input/diagnostic.js';
import { checkTrace } from '../../../src/replication/trace/check.js';
import type { TraceEvent, TraceValue } from '../../../src/replication/trace/event.js';
import { TRACE_RULES } from '../../../src/replication/trace/paxos/reasons.js';
import { INPUT_FAULTS } from '../../../src/replication/trace/rule.js';
import { type ByCode, rowsOf } from '../../refusals.js';

/**
 * A trace that must be refused; the title says what went wrong in the system, or in the log of it.
 * `at` is the line, and what leads to the part of it that is at fault: a #pointer, or :column where
 * the line is no JSON.
 */
interface Reject {
  readonly title: string;
  readonly kind: 'rejected' | 'invalid' | 'incomplete';
  readonly code: Code;
  readonly at: string;
  readonly text: string;
}

const VOTE = '{"event":"vote","server":"p0","term":1,"candidate":"p1"}';
const HEADER = '{"format":"sameview/replication-trace","version":1,"servers":["p0","p1","p2"]}';

const lines = (...all: readonly (string | TraceEvent)[]): string =>
  all.map((line) => `${typeof line === 'string' ? line : JSON.stringify(line)}\n`).join('');

/** The usual header with more fields. */
const headerWith = (fields: string): string => `${HEADER.slice(0, -1)},${fields}}`;

type Traces = ByCode<ReturnType<typeof at>>;

function at(place: string, title: string, log: readonly (string | TraceEvent)[]) {
  return { at: place, title, text: lines(...log) };
}

function rejects(kind: Reject['kind'], traces: Traces, head = ''): readonly Reject[] {
  return rowsOf(traces).map(([code, row]) => ({ ...row, kind, code, text: head + row.text }));
}

type Ballot = string | number;

const prepare = (server: string, ballot: Ballot) => ({ event: 'prepare', server, ballot }) as const;
const promise = (server: string, ballot: Ballot, more = {}) =>
  ({ event: 'promise', server, ballot, ...more }) as const;
const propose = (server: string, ballot: Ballot, slot: number, value: TraceValue, more = {}) =>
  ({ event: 'propose', server, ballot, slot, value, ...more }) as const;
const accept = (server: string, ballot: Ballot, slot: number, value: TraceValue) =>
  ({ event: 'accept', server, ballot, slot, value }) as const;
const chosen = (server: string, slot: number, value: TraceValue, more = {}) =>
  ({ event: 'chosen', server, slot, value, ...more }) as const;
const execute = (server: string, slot: number, value: TraceValue, more = {}) =>
  ({ event: 'execute', server, slot, value, ...more }) as const;
const crash = (server: string) => ({ event: 'crash', server }) as const;
const recover = (server: string, more = {}) => ({ event: 'recover', server, ...more }) as const;

/** p0 leads with the promises of p0 and p1. */
const led = [promise('p0', '1.p0'), promise('p1', '1.p0')];
/** … and has a value chosen in a slot. */
const agreed = (slot: number, value: TraceValue): readonly TraceEvent[] => [
  accept('p0', '1.p0', slot, value),
  accept('p1', '1.p0', slot, value),
];
const reconfigure = (
  slot: number,
  command: number,
  ...acceptors: readonly string[]
): TraceEvent => ({ event: 'reconfigure', slot, command, acceptors });
const x1 = { client: 'c', sequence: 1, command: 'x' };
const y1 = { client: 'c', sequence: 1, command: 'y' };

/** The events behind the usual header. The last one breaks the rule. */
const BROKEN: Traces = {
  'trace.ballot-of-another': [
    at('2 #/ballot', 'a server begins a ballot with the name of another in it', [
      prepare('p1', '1.p0'),
    ]),
    at('3 #/ballot', 'all servers number their ballots 1, 2, 3 …', [
      prepare('p0', 1),
      prepare('p1', 1),
    ]),
    at('5 #/ballot', 'a server that does not lead proposes in the ballot of the leader', [
      prepare('p0', 1),
      promise('p0', 1),
      promise('p1', 1),
      propose('p1', 1, 1, 'x'),
    ]),
  ],
  'trace.ballot-reused': [
    at('5 #/ballot', 'the number of the last ballot is not in stable storage', [
      prepare('p0', '1.p0'),
      crash('p0'),
      recover('p0'),
      prepare('p0', '1.p0'),
    ]),
    at(
      '8 #/ballot',
      'a leader that has restarted goes on in its old ballot, as if it knew its proposals',
      [
        prepare('p0', '1.p0'),
        ...led,
        propose('p0', '1.p0', 1, 'x'),
        crash('p0'),
        recover('p0'),
        propose('p0', '1.p0', 2, 'y'),
      ],
    ),
  ],
  'trace.ballot-not-higher': [
    at('3 #/ballot', 'the counter of ballots goes back', [
      prepare('p0', '2.p0'),
      prepare('p0', '1.p0'),
    ]),
  ],
  'trace.reconfigured-unchosen': [
    at('2 #/command', 'an operator adds a server by hand', [reconfigure(2, 1, 'p0', 'p1')]),
    at('2 #/command', 'a server makes itself the only voter before anything is chosen', [
      reconfigure(1, 0, 'p0'),
    ]),
    at('6 #/command', 'a command changes the voters of its own slot', [
      ...led,
      ...agreed(1, 'p0 and p1 vote'),
      reconfigure(1, 1, 'p0', 'p1'),
    ]),
  ],
  'trace.reconfigured-late': [
    at('7 #/slot', 'the leader has gone on before the change takes effect', [
      ...led,
      ...agreed(1, 'p0 and p1 vote'),
      accept('p0', '1.p0', 2, 'x'),
      reconfigure(2, 1, 'p0', 'p1'),
    ]),
  ],
  'trace.chosen-without-quorum': [
    at('8 #/value', 'the old voters still count after a change', [
      ...led,
      ...agreed(1, 'p2 votes alone'),
      promise('p2', '1.p0'),
      reconfigure(2, 1, 'p2'),
      chosen('p0', 2, 'x'),
    ]),
    at('5 #/value', 'one acceptance is taken for enough', [
      ...led,
      accept('p1', '1.p0', 1, 'x'),
      chosen('p0', 1, 'x'),
    ]),
    at('8 #/value', 'acceptances of the same value in two ballots are added up', [
      ...led,
      accept('p0', '1.p0', 1, 'x'),
      promise('p1', '2.p2', { accepted: [] }),
      promise('p2', '2.p2', { accepted: [] }),
      accept('p1', '2.p2', 1, 'x'),
      chosen('p0', 1, 'x'),
    ]),
    at('6 #/value', 'a learner names a ballot in which it was not chosen', [
      ...led,
      ...agreed(1, 'x'),
      chosen('p0', 1, 'x', { ballot: '3.p1' }),
    ]),
  ],
  'trace.promise-before-prepare': [
    at('3 #/ballot', 'the logs were merged by clocks that disagree', [
      promise('p1', '1.p0'),
      prepare('p0', '1.p0'),
    ]),
  ],
  'trace.promise-not-higher': [
    at('3 #/ballot', 'an acceptor answers every prepare', [
      promise('p1', '2.p2'),
      promise('p1', '1.p0'),
    ]),
    at('4 #/ballot', 'one slot of many was promised to another server', [
      promise('p1', '1.p0', { from: 4 }),
      promise('p1', '2.p2', { slots: [7] }),
      promise('p1', '2.p0', { slots: [2], from: 5 }),
    ]),
    at(
      '5 #/ballot',
      'an acceptor promises less than it has accepted, without having promised that',
      [...led, accept('p2', '1.p0', 1, 'x'), promise('p2', '0.p1')],
    ),
  ],
  'trace.promise-forgotten': [
    at('5 #/ballot', 'promises are kept in memory only', [
      promise('p1', '2.p2'),
      crash('p1'),
      recover('p1'),
      promise('p1', '1.p0'),
    ]),
    at('7 #/ballot', 'after a crash an acceptor accepts whatever comes', [
      ...led,
      promise('p1', '2.p2'),
      crash('p1'),
      recover('p1'),
      accept('p1', '1.p0', 1, 'x'),
    ]),
  ],
  'trace.promise-hides-accepted': [
    at('5 #', 'a promise has no room for what was accepted', [
      ...led,
      accept('p1', '1.p0', 3, 'x'),
      promise('p1', '2.p2'),
    ]),
    at('5 #/accepted', 'only the listed slots are looked up, not those from 16 on', [
      ...led,
      accept('p1', '1.p0', 17, 'x'),
      promise('p1', '2.p2', { from: 16, accepted: [] }),
    ]),
    at('8 #/accepted', 'the first value that was accepted is reported, not the last', [
      ...led,
      accept('p1', '1.p0', 1, 'x'),
      promise('p0', '2.p2', { accepted: [] }),
      promise('p2', '2.p2', { accepted: [] }),
      accept('p1', '2.p2', 1, 'y'),
      promise('p1', '3.p0', { accepted: [{ slot: 1, ballot: '1.p0', value: 'x' }] }),
    ]),
  ],
  'trace.accepted-forgotten': [
    at('7 #', 'what is accepted is kept in memory only', [
      ...led,
      accept('p1', '1.p0', 3, 'x'),
      crash('p1'),
      recover('p1'),
      promise('p1', '2.p2'),
    ]),
    at('9 #/ballot', 'after a crash an acceptor does not know what it has accepted', [
      ...led,
      promise('p1', '2.p2'),
      promise('p0', '2.p2'),
      accept('p2', '2.p2', 1, 'x'),
      crash('p2'),
      recover('p2'),
      accept('p2', '1.p0', 1, 'y'),
    ]),
  ],
  'trace.promise-reports-unaccepted': [
    at('4 #/accepted/0/ballot', 'a promise reports what others have accepted', [
      ...led,
      promise('p1', '2.p2', { accepted: [{ slot: 1, ballot: '1.p0', value: 'x' }] }),
    ]),
    at(
      '5 #/accepted/0/ballot',
      'a value is reported with the ballot of the promise instead of its own',
      [
        ...led,
        accept('p1', '1.p0', 1, 'x'),
        promise('p1', '2.p2', { from: 1, accepted: [{ slot: 1, ballot: '2.p2', value: 'x' }] }),
      ],
    ),
    at('6 #/accepted/1/value', 'values of two slots are mixed up', [
      ...led,
      accept('p1', '1.p0', 1, 'x'),
      accept('p1', '1.p0', 2, 'y'),
      promise('p1', '2.p2', {
        accepted: [
          { slot: 1, ballot: '1.p0', value: 'x' },
          { slot: 2, ballot: '1.p0', value: 'x' },
        ],
      }),
    ]),
  ],
  'trace.propose-without-quorum': [
    at('2 #/ballot', 'a new leader skips phase 1', [propose('p0', '1.p0', 1, 'x')]),
    at('3 #/ballot', 'a leader counts the answers of one server only', [
      promise('p0', '1.p0'),
      propose('p0', '1.p0', 1, 'x'),
    ]),
    at(
      '4 #/ballot',
      'a leader fills a gap for which it did not run phase 1; its proposal is not logged',
      [
        promise('p0', '1.p0', { from: 16 }),
        promise('p1', '1.p0', { from: 16 }),
        accept('p1', '1.p0', 11, null),
      ],
    ),
    at('4 #/promises', 'a leader counts a server that never promised', [
      ...led,
      propose('p0', '1.p0', 1, 'x', { promises: ['p0', 'p2'] }),
    ]),
    at('4 #/ballot', 'a leader counts the same server twice', [
      ...led,
      propose('p0', '1.p0', 1, 'x', { promises: ['p0', 'p0'] }),
    ]),
  ],
  'trace.propose-not-highest': [
    at('7 #/value', 'a new leader proposes its own value over one that was accepted', [
      ...led,
      accept('p1', '1.p0', 1, 'x'),
      promise('p1', '2.p2', { accepted: [{ slot: 1, ballot: '1.p0', value: 'x' }] }),
      promise('p2', '2.p2'),
      propose('p2', '2.p2', 1, 'y'),
    ]),
    at(
      '10 #/value',
      'of two values that are reported, a leader takes the one with the lower ballot',
      [
        ...led,
        accept('p0', '1.p0', 1, 'x'),
        promise('p1', '2.p2', { accepted: [] }),
        promise('p2', '2.p2', { accepted: [] }),
        accept('p1', '2.p2', 1, 'y'),
        promise('p0', '3.p0', { accepted: [{ slot: 1, ballot: '1.p0', value: 'x' }] }),
        promise('p1', '3.p0', { accepted: [{ slot: 1, ballot: '2.p2', value: 'y' }] }),
        propose('p0', '3.p0', 1, 'x'),
      ],
    ),
    at(
      '8 #/value',
      'a leader that has heard of more than a quorum looks at the first two promises only',
      [
        ...led,
        accept('p2', '1.p0', 1, 'x'),
        ...['p0', 'p1'].map((server) => promise(server, '2.p1')),
        promise('p2', '2.p1', { accepted: [{ slot: 1, ballot: '1.p0', value: 'x' }] }),
        propose('p1', '2.p1', 1, 'y', { promises: ['p0', 'p1', 'p2'] }),
      ],
    ),
  ],
  'trace.two-values-in-ballot': [
    at('5 #/value', 'a leader changes its mind', [
      ...led,
      propose('p0', '1.p0', 1, 'x'),
      propose('p0', '1.p0', 1, 'y'),
    ]),
    at('5 #/value', 'a message was damaged on its way to one of the acceptors', [
      ...led,
      accept('p1', '1.p0', 1, x1),
      accept('p2', '1.p0', 1, y1),
    ]),
  ],
  'trace.accept-before-propose': [
    at('5 #/ballot', 'the log of the leader is late', [
      ...led,
      accept('p1', '1.p0', 1, 'x'),
      propose('p0', '1.p0', 1, 'x'),
    ]),
  ],
  'trace.accept-below-promise': [
    at('5 #/ballot', 'an acceptor does not compare ballots', [
      ...led,
      promise('p1', '2.p2'),
      accept('p1', '1.p0', 1, 'x'),
    ]),
  ],
  'trace.accept-below-accepted': [
    at(
      '7 #/ballot',
      'an acceptor compares ballots with its promise, but not with what it has accepted',
      [
        ...led,
        promise('p1', '2.p2'),
        promise('p0', '2.p2'),
        accept('p2', '2.p2', 1, 'x'),
        accept('p2', '1.p0', 1, 'y'),
      ],
    ),
  ],
  'trace.chosen-differs': [
    at('6 #/value', 'a learner mixes up slots', [...led, ...agreed(1, 'x'), chosen('p2', 1, 'y')]),
  ],
  'trace.execute-past-gap': [
    at('6 #/slot', 'what is chosen is executed at once', [
      ...led,
      ...agreed(2, 'x'),
      execute('p0', 2, 'x'),
    ]),
  ],
  'trace.execute-unchosen': [
    at('5 #/slot', 'a leader executes what it has only proposed', [
      ...led,
      accept('p0', '1.p0', 1, 'x'),
      execute('p0', 1, 'x'),
    ]),
  ],
  'trace.execute-differs': [
    at('6 #/value', 'a replica executes the wrong command', [
      ...led,
      ...agreed(1, 'x'),
      execute('p2', 1, null),
    ]),
  ],
  'trace.executed-twice': [
    at('7 #/slot', 'a replica executes a slot whenever it hears that it is chosen', [
      ...led,
      ...agreed(1, 'x'),
      execute('p0', 1, 'x'),
      execute('p0', 1, 'x'),
    ]),
    at('9 #/slot', 'after a crash the log is replayed on a state that has survived', [
      ...led,
      ...agreed(1, 'x'),
      execute('p0', 1, 'x'),
      crash('p0'),
      recover('p0'),
      execute('p0', 1, 'x'),
    ]),
  ],
  'trace.request-executed-twice': [
    at('9 #/value', 'a request that a client has repeated is done again', [
      ...led,
      ...agreed(1, x1),
      ...agreed(2, x1),
      execute('p0', 1, x1),
      execute('p0', 2, x1),
    ]),
  ],
  'trace.request-skipped': [
    at('6 #/skipped', 'a replica takes the first request of a client for a repeated one', [
      ...led,
      ...agreed(1, x1),
      execute('p0', 1, x1, { skipped: true }),
    ]),
  ],
  'trace.execution-diverges': [
    at('11 #/skipped', 'two replicas disagree about what is outdated', [
      ...led,
      ...agreed(1, { ...x1, sequence: 2 }),
      ...agreed(2, x1),
      execute('p0', 1, { ...x1, sequence: 2 }),
      execute('p1', 1, { ...x1, sequence: 2 }),
      execute('p0', 2, x1),
      execute('p1', 2, x1, { skipped: true }),
    ]),
  ],
  'trace.crashed-acts': [
    at('3 #/server', 'the crash of another server was logged', [
      crash('p1'),
      promise('p1', '1.p0'),
    ]),
  ],
  'trace.crashed-twice': [
    at('3 #/server', 'the recovery was not logged', [crash('p1'), crash('p1')]),
  ],
  'trace.recovered-uncrashed': [at('2 #/server', 'the crash was not logged', [recover('p1')])],
  'trace.recovered-ahead': [
    at('3 #/executed', 'a snapshot of another server is taken for one of its own', [
      crash('p1'),
      recover('p1', { executed: 3 }),
    ]),
  ],
  'trace.snapshot-unexecuted': [
    at('2 #/slot', 'a snapshot is of a state that no server has been in', [
      { event: 'install', server: 'p1', slot: 1 },
    ]),
    at('4 #/slot', 'the log is truncated before it is executed', [
      ...led,
      { event: 'truncate', slot: 1 },
    ]),
  ],
  'trace.truncated': [
    at('8 #/slot', 'a server still needs what was truncated', [
      ...led,
      ...agreed(1, 'x'),
      execute('p0', 1, 'x'),
      { event: 'truncate', slot: 1 },
      accept('p2', '1.p0', 1, 'x'),
    ]),
  ],
};

/** Logs that are not traces. */
const INVALID: Traces = {
  'trace.unknown-server': [
    at('2 #/server', 'a server was added later', [HEADER, prepare('p3', '1.p3')]),
    at('2 #/ballot', 'a ballot is of a server that was added later', [
      HEADER,
      promise('p0', '1.p3'),
    ]),
    at('4 #/promises/1', 'a quorum has a server that was added later', [
      HEADER,
      ...led,
      propose('p0', '1.p0', 1, 'x', { promises: ['p0', 'p3'] }),
    ]),
    at('1 #/weights/p3', 'a weight of a server that does not exist', [
      headerWith('"weights":{"p3":2}'),
    ]),
  ],
  'trace.ballot-kind': [
    at('3 #/ballot', 'two versions log ballots differently', [
      HEADER,
      prepare('p0', 4),
      prepare('p1', '5.p1'),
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
      crash('p0'),
      '{"event":"crash","server":',
      crash('p1'),
    ]),
  ],
  'format.version': [
    at('1 #/version', 'the log is of a later version', [HEADER.replace('1,', '2,')]),
  ],
  'format.schema': [
    at('1 #/format', 'this is another file', ['{"format":"sameview/run","version":1}']),
    at('1 #', 'the header is forgotten', [prepare('p0', '1.p0')]),
    at('1 #/servers', 'no servers', [HEADER.replace('"p0","p1","p2"', '')]),
    at('2 #/event', 'an event is called as in another paper', [
      HEADER,
      '{"event":"propagate","server":"p0"}',
    ]),
    at('2 #', 'a field is forgotten', [
      HEADER,
      '{"event":"accept","server":"p0","ballot":"1.p0","slot":1}',
    ]),
    at('2 #/ballot', 'a ballot is named like a version', [
      HEADER,
      '{"event":"prepare","server":"p0","ballot":"v1"}',
    ]),
    at('2 #/when', 'a field is not of the format', [
      HEADER,
      '{"event":"crash","server":"p0","when":12}',
    ]),
  ],
  'trace.mapping': [
    at('2:1', 'the log calls a field otherwise than the mapping says', [
      headerWith('"mapping":{"fields":{"server":"node"}}'),
      '{"event":"crash","host":"p0"}',
    ]),
  ],
  'trace.protocol': [
    at('2:1', 'a log of Raft does not say so', [HEADER, VOTE]),
    at('3:1', 'a mapping would pass over votes', [headerWith('"mapping":{}'), crash('p1'), VOTE]),
    at('2:1', 'a mapping takes votes for promises', [
      headerWith('"mapping":{"events":{"vote":"promise"},"fields":{"ballot":"term"}}'),
      VOTE,
    ]),
    at('2:1', 'a log of Multi-Paxos is called one of Raft', [
      headerWith('"protocol":"raft","mapping":{}'),
      promise('p0', '1.p0'),
    ]),
    at('1 #/quorum', 'Raft is given a quorum', [headerWith('"protocol":"raft","quorum":2')]),
    at('1 #/voters', 'Multi-Paxos is given voters', [headerWith('"voters":["p0"]')]),
    at('1 #/mapping/events/won', 'a mapping leads to an event of Raft', [
      headerWith('"mapping":{"events":{"won":"lead"}}'),
    ]),
  ],
  'trace.order': [
    at('1 #/order', 'a log of Raft is one of messages', [
      headerWith('"protocol":"raft","order":"received"'),
    ]),
    at('2 #/event', 'a merged log has an event of no server', [
      headerWith('"order":"servers"'),
      '{"event":"truncate","slot":1}',
    ]),
  ],
  'trace.start': [
    at('1 #/event/name', 'a trace of etcd begins in the middle', [
      '{"event":{"name":"Commit","nid":"1","role":"StateLeader","state":{"term":2,"commit":7},' +
        '"log":7,"conf":[["1"],[]]}}',
    ]),
  ],
  'trace.wrong-role': [
    at('2 #/server', 'a proposer votes, and the header says that it does not', [
      headerWith('"roles":{"acceptors":["p1","p2"]}'),
      promise('p0', '1.p0'),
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
  ...rejects('rejected', BROKEN, lines(HEADER)),
  ...rejects('rejected', {
    'trace.quorums-disjoint': [
      at('1 #/quorum', 'half of the servers is taken for a quorum', [
        headerWith('  "quorum":2').replace('"p2"', '"p2","p3"'),
      ]),
      at('1 #/quorum', 'quorums of acceptances are made small, those of promises not large', [
        headerWith('"quorum":{"promises":2,"accepts":1}'),
      ]),
    ],
    'trace.ballot-below-first': [
      at('2 #/ballot', 'a server begins a ballot below that of the first leader', [
        headerWith('"firstBallot":"1.p1"'),
        prepare('p0', '1.p0'),
      ]),
    ],
  }),
  ...rejects('invalid', INVALID),
  ...rejects('incomplete', {
    'trace.unchecked': [at('1:1', 'the system has logged nothing but the header', [HEADER])],
  }),
];

describe.each(REJECTS)('$code at $at', ({ title, kind, code, at, text }) => {
  test(title, async () => {
    const verdict = await checkTrace([Buffer.from(text)]);
    if (verdict.kind === 'accepted') throw new Error('it is accepted');
    const { code: found, at: place } = verdict.diagnostic;
    expect({ kind: verdict.kind, code: found, at: placeIn(text, place) }).toEqual({
      kind,
      code,
      at,
    });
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

test('every rule, and every way to be no trace of it, has a trace that is refused for it', () => {
  const codes: readonly string[] = [...Object.keys(TRACE_RULES), ...INPUT_FAULTS];
  expect(codes.filter((code) => !REJECTS.some((reject) => reject.code === code))).toEqual([]);
});

test('all but the last event of a trace that breaks a rule keep the rules', async () => {
  for (const { text } of REJECTS.filter(
    (reject) => reject.kind === 'rejected' && reject.text.split('\n').length > 3,
  )) {
    const before = text.trimEnd().split('\n').slice(0, -1).join('\n');
    expect(await checkTrace([Buffer.from(before)])).toMatchObject({ kind: 'accepted' });
  }
});

test('a leader that does not say whose promises it has may have those of any quorum', async () => {
  const text =
    REJECTS.find(({ title }) => title.startsWith('a leader that has heard of more than a quorum'))
      ?.text ?? '';
  expect(
    await checkTrace([Buffer.from(text.replace(',"promises":["p0","p1","p2"]', ''))]),
  ).toMatchObject({ kind: 'accepted' });
});

test('a request that is older than the last one of its client may be skipped, or not', async () => {
  const numbered = [3, 1, 2].map((sequence) => ({ ...x1, sequence }));
  const events = [...led, ...numbered.flatMap((value, i) => agreed(i + 1, value))];
  const done = numbered.map((value, i) =>
    execute('p0', i + 1, value, i === 2 ? { skipped: true } : {}),
  );
  expect(await checkTrace([Buffer.from(lines(HEADER, ...events, ...done))])).toMatchObject({
    kind: 'accepted',
  });
});
