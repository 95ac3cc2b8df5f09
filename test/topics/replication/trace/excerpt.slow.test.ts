import fc from 'fast-check';
import { expect, test } from 'vitest';
import { bisect } from '../../../../src/support/collections/bisect.js';
import { once } from '../../../../src/support/collections/lazy.js';
import { Random } from '../../../../src/support/random.js';
import { verifyTrace } from '../../../../src/topics/replication/trace/check.js';
import type { RaftEvent, TraceHeader } from '../../../../src/topics/replication/trace/event.js';
import { sameview } from '../../../app/cli/sameview.js';
import { draws, law, premise } from '../../../law.js';
import { showsDivergence } from '../../../oracle/raft.js';
import { ndjson } from './log.js';
import * as cluster from './raft/cluster.js';

const HEADER: TraceHeader = { protocol: 'raft', servers: [...'abc'] };
const START = { ...HEADER, start: { index: 708, term: 4, leader: 'a' } };

const append = (server: string, index: number, term = 4, value = `x${index}`) => {
  return { event: 'append', server, index, term, value };
};
const execute = (server: string, index: number) => ({ event: 'execute', server, index });
const bare = (server: string, index: number, term: number) => {
  return { event: 'append', server, index, term };
};
const executeAs = (server: string, index: number, value: string) => {
  return { ...execute(server, index), value };
};
const check = (events: readonly object[], header = HEADER) =>
  verifyTrace(ndjson(events), { header, mayReadAhead: true });

const vote = (server: string, term: number, candidate: string, logs = {}) => {
  return { event: 'vote', server, term, candidate, ...logs };
};
const lead = (server: string, term: number) => ({ event: 'lead', server, term });
const commit = (server: string, index: number) => ({ event: 'commit', server, index });
const OUTDATED = { lastIndex: 7, lastTerm: 1, voterLastIndex: 8, voterLastTerm: 1 };

const runs = new Map<number, readonly RaftEvent[]>();

/** A contiguous part of a simulated run with leader changes and restarts. */
const aPart = fc.noBias(fc.tuple(fc.nat(199), fc.nat(), fc.nat())).map(([seed, start, size]) => {
  const isAsync = seed % 2 === 1;
  const run =
    runs.get(seed) ?? runs.set(seed, cluster.simulate(seed, undefined, isAsync)).get(seed)!;
  const from = start % run.length;
  const header: TraceHeader = {
    ...(isAsync ? cluster.ASYNC_HEADER : cluster.HEADER),
    excerpt: true,
  };
  return { header, events: run.slice(from, from + 1 + (size % (run.length - from))) };
});

law([aPart], { numRuns: draws(2000) })(
  'no part of a healthy log is rejected',
  async ({ header, events }) => {
    expect(await check(events, header)).toMatchObject({ kind: 'accepted' });
  },
);

law([aPart], { numRuns: draws(1000) })(
  'no part of a healthy log is rejected because it has commits but no executions',
  async ({ header, events }) => {
    const others = events.filter(({ event }) => event !== 'execute');
    fc.pre(others.length > 0);
    expect(await check(others, header)).toMatchObject({ kind: 'accepted' });
  },
);

/** Drops each optional field that names a command or a server's term with probability 1/2. */
function withFewerFields(events: readonly RaftEvent[], seed: number): readonly RaftEvent[] {
  const random = new Random(seed);
  const isKept = (key: string) => !['value', 'currentTerm'].includes(key) || random.below(2) === 0;
  return events.map(
    (it) => Object.fromEntries(Object.entries(it).filter(([key]) => isKept(key))) as RaftEvent,
  );
}

law([aPart, fc.nat()], { numRuns: draws(400) })(
  'no part of a healthy log is rejected because it omits optional fields',
  async ({ header, events }, seed) => {
    expect(await check(withFewerFields(events, seed), header)).toMatchObject({ kind: 'accepted' });
  },
);

/** The runs in which servers execute different entries. */
const divergingRuns = once(() =>
  Array.from({ length: 60 }, (_, seed) => cluster.simulate(seed, 'commits all it has')).filter(
    showsDivergence,
  ),
);

law([fc.noBias(fc.nat()), fc.noBias(fc.nat()), fc.nat()], { numRuns: draws(800) })(
  'omitting optional fields hides no divergence that the remaining lines show',
  async (which, start, seed) => {
    const run = divergingRuns()[which % divergingRuns().length]!;
    const lines = run.slice(start % Math.ceil(run.length / 2));
    // Without "commit" and "snapshot", and up to the divergence, no other rule gives the bug away.
    const events = withFewerFields(lines, seed).filter(
      ({ event }) => event !== 'commit' && event !== 'snapshot',
    );
    const end = bisect(0, events.length + 1, (length) => showsDivergence(events.slice(0, length)));
    if (!premise(end <= events.length)) return;
    const verdict = await check(events.slice(0, end), { ...cluster.HEADER, excerpt: true });
    expect(verdict).toMatchObject({ kind: 'rejected' });
  },
);

/** For each kind, the events that contradict a logged one, or nothing if it is of no use. */
const PLANTS: Readonly<Record<string, (it: RaftEvent) => object | false>> = {
  'voted-twice': (it) =>
    it.event === 'vote' && { ...it, candidate: it.candidate === 'a' ? 'b' : 'a' },
  'two-leaders': (it) => it.event === 'lead' && { ...it, server: 'e' },
  'term-decreased': (it) =>
    it.event === 'vote' && Number(it.term) > 1 && { ...it, term: Number(it.term) - 1 },
  'execute-differs': (it) =>
    it.event === 'execute' && 'value' in it && { ...it, server: 'e', value: 'other' },
  'vote-outdated': (it) => vote(it.server, 9999, 'e', OUTDATED),
};

for (const [kind, plant] of Object.entries(PLANTS))
  law([aPart, fc.nat(), fc.nat()], { numRuns: draws(400) })(
    `a planted ${kind} is found in every part that has its events`,
    async ({ header, events }, which, distance) => {
      const usable = events.flatMap((it, i) => (plant(it) ? i : []));
      fc.pre(usable.length > 0);
      const cause = usable[which % usable.length]!;
      const planted = plant(events[cause]!) as RaftEvent;
      const at = cause + 1 + (distance % (events.length - cause));
      fc.pre(events.slice(0, at).findLast((it) => it.server === planted.server)?.event !== 'crash');
      const servers = [...header.servers, 'e'];
      const verdict = await check(events.toSpliced(at, 0, planted), { ...header, servers });
      // A second vote that comes after the voter has moved on is also a falling term.
      const code = expect.stringMatching(
        kind === 'voted-twice' ? /voted-twice|term-decreased/ : kind,
      );
      expect(verdict).toMatchObject({
        kind: 'rejected',
        diagnostic: { code, at: { line: at + 1 } },
      });
    },
  );

test.each([
  ['voted-twice', [vote('b', 5, 'a'), vote('b', 5, 'c')]],
  ['two-leaders', [lead('b', 5), lead('c', 5)]],
  ['term-decreased', [{ event: 'recover', server: 'a' }, vote('a', 1, 'b')]],
  ['vote-outdated', [vote('b', 5, 'c', OUTDATED)]],
  ['execute-differs', ['b', 'c'].map((it) => ({ ...execute(it, 700), value: it }))],
  ['execute-differs', [{ ...execute('a', 709), value: 'y' }]],
  ['execute-differs', [execute('a', 709), append('b', 709, 5, 'y'), execute('b', 709)]],
  ['execute-differs', [execute('a', 709), executeAs('b', 709, 'y')]],
  ['execute-differs', [bare('b', 709, 4), executeAs('b', 709, 'y')]],
  ['execute-differs', [executeAs('b', 709, 'y'), execute('a', 709)]],
  ['commit-differs', [execute('a', 709), bare('b', 709, 5), execute('b', 709)]],
  ['commit-differs', [commit('a', 709), append('b', 709, 5, 'y'), commit('b', 709)]],
  ['commit-differs', [execute('a', 709), append('b', 709, 5, 'y'), commit('b', 709)]],
  ['two-values-in-entry', [bare('b', 800, 4), executeAs('b', 800, 'y'), append('c', 800)]],
  [
    'execute-differs',
    [bare('b', 800, 4), execute('b', 800), append('a', 800), executeAs('c', 800, 'y')],
  ],
  ['two-values-in-entry', [append('b', 709, 4, 'y')]],
  ['executed-twice', [execute('b', 700), execute('b', 700)]],
  ['execute-past-gap', [append('a', 710), execute('a', 708), execute('a', 710)]],
  ['committed-removed', [commit('a', 709), append('a', 709, 5)]],
])('%s is found however the excerpt is declared, and in a stream', async (rule, events) => {
  for (const header of [HEADER, START, { ...HEADER, excerpt: true }])
    for (const mayReadAhead of [true, false])
      expect(
        await verifyTrace(ndjson([append('a', 709), ...events]), { header, mayReadAhead }),
      ).toMatchObject({
        kind: 'rejected',
        diagnostic: { code: `trace.${rule}`, hint: expect.not.stringContaining('excerpt') },
      });
});

test.each([
  ['a follower that catches up from an earlier term', [append('c', 1, 1), vote('c', 2, 'b')]],
  ['a stale entry that is replaced', [append('c', 700, 2), append('c', 700, 3)]],
  ['a commit whose copies came before', [append('a', 709), execute('a', 709)]],
  ['its own election', [vote('a', 3, 'b'), vote('a', 4, 'a'), lead('a', 4)]],
  ['a repeated grant', [vote('b', 5, 'c', { ...OUTDATED, voterLastTerm: 5 })]],
])('a header with a leader allows %s', async (_, events) => {
  const summary = { undecided: expect.arrayContaining(['trace.commit-without-quorum']) };
  expect(await check(events, START)).toMatchObject({ kind: 'accepted', summary });
});

const run = (options: string, events: readonly object[], header: object = HEADER) => {
  const lines = [{ format: 'sameview/replication-trace', version: 1, ...header }, ...events];
  return sameview(`replicate trace - ${options}`, {
    stdin: lines.map((it) => JSON.stringify(it)).join('\n'),
  });
};

test.each([
  ['', [append('a', 709)], 2, /trace.start.*add --excerpt/s],
  ['', [lead('a', 5)], 1, /lead-without-quorum.*add --excerpt/s],
  ['--excerpt', [append('a', 709)], 0, /an excerpt of 1 event.*Not decided/s],
  ['--excerpt --slots', [append('a', 709), append('b', 700, 3)], 0, /x709.*x700|x700.*x709/s],
  ['--excerpt', [commit('a', 9), commit('a', 8)], 0, /falls from 9 on line 2 to 8 on line 3/],
  [
    '--excerpt',
    [commit('a', 9), { event: 'recover', server: 'a' }, commit('a', 8)],
    0,
    /^(?!.*falls).*safe\./s,
  ],
])('replicate trace %s answers %j with exit code %i', async (options, events, exit, words) => {
  expect(await run(options, events)).toMatchObject({ exit, stdout: expect.stringMatching(words) });
});

test('a violation that needs no history is named even if the log may be whole', async () => {
  const hint = expect.stringContaining('line 2 violates trace.two-leaders');
  expect(await check([lead('a', 5), lead('b', 5)])).toMatchObject({ diagnostic: { hint } });
});

test('a Paxos trace is not silently checked as a whole under --excerpt', async () => {
  const promise = { event: 'promise', server: 'a', ballot: 1 };
  expect((await run('--excerpt', [promise], { servers: ['a'] })).exit).toBe(2);
});

test('a violation after a commit is found although a later line is malformed', async () => {
  const events = [append('a', 40), commit('a', 40), lead('b', 9), lead('c', 9), { event: 'what' }];
  expect(await check([...events, commit('a', 40)], { ...HEADER, excerpt: true })).toMatchObject({
    diagnostic: { code: 'trace.two-leaders' },
  });
});
