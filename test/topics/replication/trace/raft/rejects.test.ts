import { expect, test } from 'vitest';
import { checkTrace } from '../../../../../src/topics/replication/trace/check.js';
import type { TraceHeader } from '../../../../../src/topics/replication/trace/event.js';
import { RAFT_RULES } from '../../../../../src/topics/replication/trace/raft/rules.js';
import { outcome } from '../log.js';

/** Logs are written as text here, an event between two semicolons. */
const parser = [
  '(?<event>vote|lead) (?<term>\\S+)( (?<candidate>\\w))?' +
    '( (?<lastIndex>\\d)(@(?<lastTerm>\\d))?)?' +
    '( own (?<voterLastIndex>\\d)@(?<voterLastTerm>\\d))?',
  '(?<event>recover) (?<executed>\\d+)( (?<lastIndex>\\d)@(?<lastTerm>\\d))?',
  '(?<event>\\w+)( (?<index>\\d+))?(@(?<term>\\S+))?( (?<value>[xy]|null))?( (?<voters>\\[.*]))?' +
    '( in (?<currentTerm>\\d))?',
].map((it) => `^(?<server>\\w) ${it}$`);

const input = (log: string, more?: Partial<TraceHeader>): [string, TraceHeader] => [
  log.replaceAll('; ', '\n'),
  { protocol: 'raft', servers: ['a', 'b', 'c'], mapping: { parser }, ...more },
];
const judged = (log: string, more?: Partial<TraceHeader>) => outcome(...input(log, more));

const LED = 'b vote 1 a; a lead 1';
const CREATED = `${LED}; a append 1@1 x`;
const STORED = `${CREATED}; b append 1@1`;
const RIVAL = `${CREATED}; b vote 2 c; c lead 2; c append 1@2 y`;
/** Figure 8 of the Raft paper: a majority has entry 1 of term 1, and it is not committed. */
const EIGHT = `${RIVAL}; b vote 3 a; a lead 3; b append 1@1 in 3`;
const NO_VOTES = { without: ['vote'] } as const;
const NO_ENTRIES = { without: ['append'] } as const;
const PERSISTS = { with: ['persist'] } as const;
const RESTORES = { with: ['restore'] } as const;
/** c has installed a snapshot through entry 1, and has entry 2, which is committed. */
const INSTALLED = `${STORED}; a append 2@1 y; c install 1@1; c append 2@1`;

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
  ['vote-outdated', 'b vote 3 c 3@1 own 2@2', NO_ENTRIES],
  ['vote-outdated', 'b vote 3 c 3@1 own 4@1', NO_ENTRIES],
  ['log-forgotten', `${STORED}; b vote 2 a 1@1 own 0@0`],
  ['two-values-in-entry', `${STORED}; a append 2@1 [a b]; b append 2@1 [b c]`],
  ['two-values-in-entry', `${STORED}; b append 1@1 [a b]; c append 1@1 [[a b] [c]]`],
  ['persist-unknown', `${CREATED}; b persist 1`, PERSISTS],
  ['persist-unknown', `${RIVAL}; a persist 1@2`, PERSISTS],
  ['commit-without-quorum', `${STORED}; b persist 1; a commit 1`, PERSISTS],
  ['commit-without-quorum', `${STORED}; a persist 1; a commit 1`, PERSISTS],
  ['commit-without-quorum', `${STORED}; a persist 1; b recover; a commit 1`, PERSISTS],
  ['log-forgotten', `${STORED}; b persist 1; b recover 0 0@0`, PERSISTS],
  ['log-forgotten', `${RIVAL}; b vote 3 a; a lead 3; a recover; a append 1@3`, PERSISTS],
  ['recovered-ahead', `${CREATED}; b recover 0 1@1`, PERSISTS],
  ['term-decreased', `${RIVAL}; a append 1@2; a persist 1; a recover; a vote 1 a`, PERSISTS],
  ['execute-past-gap', `${INSTALLED}; c execute 2`, RESTORES],
  ['snapshot-older', `${INSTALLED}; c restore 1; c execute 2; c restore 1`, RESTORES],
  ['commit-past-log', `${STORED}; c restore 1`, RESTORES],
  ['crashed-acts', 'a crash; a vote 1 a'],
  ['crashed-twice', 'a crash; a crash'],
  ['unknown-server', 'a vote 1 z'],
  ['unknown-server', 'a lead 1.z'],
  ['unknown-server', 'a reconfigure [a z]'],
  ['unknown-server', 'z crash', { order: 'servers' }],
  ['mapping', 'a vote 1 a 0'],
];

test.each(WRONG)('the rule %s rejects the log: %s', async (rule, log, header?) => {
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
  [
    'a leader commits before its own write is done',
    `${STORED}; c append 1@1; b persist 1; c persist 1; a execute 1; a recover 1`,
    PERSISTS,
  ],
  [
    'a crash loses an entry that was not persisted',
    `${STORED}; b persist 1; a recover; a vote 2 c 0@0; c lead 2; c append 1@2 y; a append 1@2`,
    PERSISTS,
  ],
  [
    'a write survives a crash that came before it was logged',
    `${STORED}; a persist 1; b recover 0 1@1; a commit 1`,
    PERSISTS,
  ],
  [
    'a crash brings back a replaced entry and its term',
    `${RIVAL}; a persist 1; a append 1@2; a recover 0 1@1; a vote 1 a`,
    PERSISTS,
  ],
  [
    'a write completes after its server has moved to the next term',
    `${STORED}; a persist 1; b vote 2 b; b persist 1; a commit 1`,
    PERSISTS,
  ],
  ['a snapshot is loaded late', `${INSTALLED}; c commit 2; c restore 1; c execute 2`, RESTORES],
  ['a restart loads an installed snapshot', `${INSTALLED}; c recover 1; c execute 2`, RESTORES],
  ['commit is printed before install', `${STORED}; c commit 1; a commit 1; c install 1@1`],
  [
    'a snapshot printed after its commit replaces an entry',
    `${RIVAL}; b append 1@2; a commit 1; a snapshot 1; a install 1`,
  ],
  ['voters are listed in another order', `${STORED}; a append 2@1 [a b]; b append 2@1 [[b a]]`],
  ['a vote goes to an equal log', 'b vote 3 c 3@1 own 3@1', NO_ENTRIES],
  [
    'a log has its own use for persist and restore',
    `${STORED}; b persist; b restore 7; a commit 1`,
  ],
])('a Raft log is accepted if %s', async (_, log, header?) => {
  expect(await judged(log, header)).toBe('accepted');
});

test.each([
  ['nothing', ''],
  ['another event', '; c append 1@1; c install 1'],
  ['a shorter snapshot', '; c install 0'],
  ['a later fault', '; a crash; a crash'],
  ['a long silence', `${'; a commit 1'.repeat(1001)}; c install 1`],
])('a commit index beyond the last entry is rejected if %s follows', async (_, rest) => {
  expect(await judged(`${STORED}; c commit 1${rest}`)).toBe('5 trace.commit-past-log');
});

test.each(['persist', 'restore'] as const)(
  'a log may contain "%s" events only if its header declares them',
  async (event) => {
    const log = [{ event, server: 'a', index: 0 }];
    const header = { protocol: 'raft', servers: ['a'] } as const;
    expect(await outcome(log, header)).toBe('1 trace.protocol');
    expect(await outcome(log, { ...header, with: [event] })).toBe('accepted');
    expect(await outcome(log, { ...header, mapping: { events: { [event]: event } } })).toBe(
      'accepted',
    );
    expect(await outcome(log, { ...header, with: [event], without: [event] })).toMatch('protocol');
  },
);

test.each<[string, string, Partial<TraceHeader>, boolean]>([
  ['without "restore"', INSTALLED, {}, true],
  ['without "restore"', INSTALLED, RESTORES, false],
  ['without "restore"', STORED, {}, false],
  ['in 1 vote', 'b vote 1 a 0@0; a vote 1 a', NO_ENTRIES, true],
  ['in 1 vote', 'b vote 1 a 0@0 own 0@0', NO_ENTRIES, false],
])('the verdict says "Not checked %s" only if that is true (%#)', async (words, log, more, is) => {
  const verdict = await checkTrace(...input(log, more));
  expect(verdict.kind === 'accepted' && (verdict.remarks ?? []).join().includes(words)).toBe(is);
});

test('a rejection says so if it assumes that a crash lost pending writes', async () => {
  expect(await checkTrace(...input(`${STORED}; b recover; b commit 1`, PERSISTS))).toMatchObject({
    diagnostic: { message: expect.stringContaining('survived the restart on line 5') },
  });
});

test.each([
  [`${LED}; b append 1@1`, true],
  [`${CREATED}; a recover; a vote 2 c`, true],
  [`${CREATED}; a vote 2 c`, false],
])(
  'the hint for the log "%s" suggests "persist" events only if they could help (%s)',
  async (log, expected) => {
    const verdict = await checkTrace(...input(log));
    expect('diagnostic' in verdict && verdict.diagnostic.hint!.includes('persist')).toBe(expected);
  },
);

test('a header passed through the library is validated too', async () => {
  expect(await judged(LED, { voters: ['z'] })).toContain('trace.unknown-server');
});
