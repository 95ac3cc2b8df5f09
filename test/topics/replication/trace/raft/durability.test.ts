import fc from 'fast-check';
import { expect, test } from 'vitest';
import { raftSlots } from '../../../../../src/topics/replication/report/raft-slots.js';
import type { RaftEvent } from '../../../../../src/topics/replication/trace/event.js';
import { RaftChecker } from '../../../../../src/topics/replication/trace/raft/checker.js';
import { draws, law } from '../../../../law.js';
import { firstBrokenRule } from '../../../../oracle/raft.js';
import { firstFault, merged, outcome, recording } from '../log.js';
import { ASYNC_BUGS, ASYNC_HEADER, type Bug, simulate, withOneChange } from './cluster.js';

const seed = fc.noBias(fc.nat());
const bug = fc.constantFrom(...(Object.keys(ASYNC_BUGS) as Bug[]));
const skews = fc.array(fc.nat(300), { minLength: 4, maxLength: 4 });

const run = (seed: number, bug?: Bug) => simulate(seed, bug, true);
const faultIn = (events: readonly RaftEvent[]) => firstFault(new RaftChecker(ASYNC_HEADER), events);
const expected = (events: readonly RaftEvent[]) =>
  firstBrokenRule(ASYNC_HEADER.voters, events, true);

law([seed], { numRuns: draws(300) })(
  'a correct run with parallel writes and crashes is accepted',
  (seed) => {
    expect(faultIn(run(seed))).toBeUndefined();
  },
);

law([seed, skews], { numRuns: draws(60) })(
  'a correct run with parallel writes is accepted when its logs are merged by skewed clocks',
  async (seed, skews) => {
    const events = merged(run(seed), ASYNC_HEADER.servers, skews);
    expect(await outcome(events, { ...ASYNC_HEADER, order: 'servers' })).toBe('accepted');
  },
);

test.each(Object.entries(ASYNC_BUGS))(
  'a server with the bug "%s" is caught breaking the rule %s',
  (bug, rule) => {
    const seeds = Array.from({ length: 200 }, (_, i) => i);
    expect(seeds.some((it) => faultIn(run(it, bug as Bug))?.code === `trace.${rule}`)).toBe(true);
  },
);

law([seed, bug], { numRuns: draws(100) })(
  'the checker agrees with a reference implementation on runs with a bug',
  (seed, bug) => {
    const events = run(seed, bug);
    expect(faultIn(events)).toEqual(expected(events));
  },
);

law([seed, seed, seed], { numRuns: draws(200) })(
  'the checker agrees with a reference implementation on runs with one changed event',
  (seed, at, how) => {
    const events = withOneChange(run(seed), at, how);
    expect(faultIn(events)).toEqual(expected(events));
  },
);

test('the table of log entries marks durable ones, and drops those lost in a crash', async () => {
  const trace = await recording(
    [
      { event: 'lead', term: 1 },
      { event: 'append', index: 1, term: 1 },
      { event: 'append', index: 2, term: 1 },
      { event: 'persist', index: 1 },
      { event: 'recover' },
    ].map((it) => ({ ...it, server: 'a' })),
    { ...ASYNC_HEADER, voters: ['a'] },
  );
  expect(raftSlots(trace.raft!, trace.verdict, {}).steps.slice(-2)).toMatchObject([
    {
      words: 'Line 4: a persists its log through entry 1',
      standings: ['leads term 1, durable through 1', '', '', ''],
    },
    { learned: [{ slot: 2, state: { kind: 'unknown' } }], standings: ['term 1', '', '', ''] },
  ]);
});
