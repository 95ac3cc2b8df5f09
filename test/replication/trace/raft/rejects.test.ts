import { expect, test } from 'vitest';
import type { TraceHeader } from '../../../../src/replication/trace/event.js';
import { RAFT_RULES } from '../../../../src/replication/trace/raft/reasons.js';
import { outcome } from '../log.js';

/** Logs are written as text here, an event between two semicolons. */
const parser = [
  '(?<event>vote|lead) (?<term>\\S+)( (?<candidate>\\w))?( (?<lastIndex>\\d)(@(?<lastTerm>\\d))?)?',
  '(?<event>recover) (?<executed>\\d+)',
  '(?<event>\\w+)( (?<index>\\d+))?(@(?<term>\\S+))?( (?<value>[xy]|null))?( (?<voters>\\[.*]))?' +
    '( in (?<currentTerm>\\d))?',
].map((it) => `^(?<server>\\w) ${it}$`);

const judged = (log: string, more?: Partial<TraceHeader>) =>
  outcome(log.replaceAll('; ', '\n'), {
    protocol: 'raft',
    servers: ['a', 'b', 'c'],
    mapping: { parser },
    ...more,
  });

const LED = 'b vote 1 a; a lead 1';
const CREATED = `${LED}; a append 1@1 x`;
const STORED = `${CREATED}; b append 1@1`;
const RIVAL = `${CREATED}; b vote 2 c; c lead 2; c append 1@2 y`;
/** Figure 8 of the Raft paper: a majority has entry 1 of term 1, and it is not committed. */
const EIGHT = `${RIVAL}; b vote 3 a; a lead 3; b append 1@1 in 3`;
const NO_VOTES = { without: ['vote'] } as const;

const WRONG: readonly [string, string, Partial<TraceHeader>?][] = [
  ['term-decreased', 'b vote 2 a; b recover; b vote 1 c'],
  ['term-decreased', 'b vote 1.c c; b vote 1.a a'],
  ['voted-twice', `${LED}; b vote 1 c`],
  ['voted-twice', `${LED}; a vote 1 c`],
  ['vote-outdated', `${STORED}; b vote 2 c`],
  ['vote-outdated', `${STORED}; b vote 2 c 1@1`],
  ['log-forgotten', `${STORED}; b vote 2 b 0@0`],
  [
    'lead-without-quorum',
    LED,
    {
      voters: [
        ['a', 'b'],
        ['b', 'c'],
      ],
    },
  ],
  ['two-leaders', 'a lead 1; b lead 1', NO_VOTES],
  ['two-leaders', 'a lead 1.b', NO_VOTES],
  ['lead-incomplete', `${STORED}; c lead 2`, NO_VOTES],
  ['append-past-gap', `${LED}; a append 2@1`],
  ['append-unknown', `${LED}; b append 1@1`],
  ['append-unknown', `${LED}; b append 1@1`, { order: 'servers' }],
  ['reconfigured-early', `${LED}; a append 1@1 [a b]`],
  ['reconfigured-early', `${STORED}; a append 2@1 [[a b c] [c]]; a append 3@1 [c]`],
  ['quorums-disjoint', `${STORED}; a append 2@1 [a]`],
  ['quorums-disjoint', `${LED}; a reconfigure [a]`],
  ['two-values-in-entry', `${CREATED}; b append 1@1 y`],
  ['append-mismatch', `${RIVAL}; c append 2@2; a append 2@2`],
  ['committed-removed', `${STORED}; b remove 1`],
  ['committed-removed', 'b remove 3', { start: { index: 5, term: 1 } }],
  ['removed-without-conflict', `${CREATED}; a remove 1 in 1`],
  ['commit-past-log', `${STORED}; c commit 1`],
  ['commit-differs', `${RIVAL}; b append 1@2; a commit 1`],
  ['commit-old-term', `${EIGHT}; a commit 1`],
  ['commit-without-quorum', `${CREATED}; c append 1@1; a execute 1`, { voters: ['a', 'b'] }],
  ['snapshot-older', `${STORED}; b snapshot 1; b recover; b install 0`],
  ['executed-twice', `${STORED}; a execute 1; a execute 1`],
  ['execute-past-gap', `${STORED}; a append 2@1; b append 2@1; b execute 2`],
  ['execute-differs', `${STORED}; b execute 1 y`],
  ['execute-differs', 'a execute 7 x; b execute 7 y', { without: ['append'] }],
  ['recovered-ahead', `${STORED}; b recover 1`],
  ['recovered-ahead', 'b recover 1'],
  ['crashed-acts', 'a crash; a vote 1 a'],
  ['crashed-twice', 'a crash; a crash'],
  ['unknown-server', 'a vote 1 z'],
  ['unknown-server', 'a lead 1.z'],
  ['unknown-server', 'a reconfigure [a z]'],
  ['unknown-server', 'z crash', { order: 'servers' }],
  ['mapping', 'a vote 1 a 0'],
];

test.each(WRONG)('%s: %s', async (rule, log, header?) => {
  expect(await judged(log, header)).toBe(`${log.split(';').length} trace.${rule}`);
});

test('every rule has a log that breaks it', () => {
  expect(WRONG.map(([rule]) => `trace.${rule}`)).toEqual(
    expect.arrayContaining(Object.keys(RAFT_RULES)),
  );
});

test.each<[string, string, Partial<TraceHeader>?]>([
  [
    'an entry of its own term commits older ones',
    `${EIGHT}; a append 2@3; b append 2@3; a execute 1`,
  ],
  [
    'an entry that a majority has is overwritten',
    `${EIGHT}; b vote 4 c; c lead 4; b append 1@2 in 4`,
  ],
  ['a leader commits after the next is elected', `${STORED}; c vote 2 b; b lead 2; a commit 1`],
  ['a server executes again after a restart', `${STORED}; a execute 1; a recover; a execute 1`],
  [
    'a no-op is not executed',
    `${LED}; a append 1@1 null; a append 2@1; a execute 2`,
    { voters: ['a'] },
  ],
  [
    'fewer voters commit what was stored',
    `${CREATED}; a reconfigure [a]; a commit 1`,
    { voters: ['a', 'b'] },
  ],
  ['two servers lead one number', 'b vote 1.a a; a lead 1.a; b vote 1.c c; c lead 1.c'],
  [
    'the log starts late',
    'b vote 2 a; a lead 2; a append 1000000000001@2',
    { start: { index: 1e12, term: 1 } },
  ],
])('it is right that %s', async (_, log, header?) => {
  expect(await judged(log, header)).toBe('accepted');
});

test('a header that a program gives is checked, too', async () => {
  expect(await judged(LED, { voters: ['z'] })).toContain('trace.unknown-server');
});
