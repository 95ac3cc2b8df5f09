import { describe, expect, test } from 'vitest';
import { runToEnd } from '../../../../src/support/work.js';
import type { Cluster } from '../../../../src/topics/replication/protocol/cluster.js';
import {
  type Instance,
  startOf,
  usualInstance,
} from '../../../../src/topics/replication/protocol/instance.js';
import type { PaxosEvent } from '../../../../src/topics/replication/protocol/reaction.js';
import type { BreakableRule } from '../../../../src/topics/replication/protocol/rule.js';
import { replay } from '../../../../src/topics/replication/protocol/run-recorder.js';
import { explore } from '../../../../src/topics/replication/search/explore.js';
import { runSchedules } from '../../../../src/topics/replication/search/schedule.js';
import { storyOf } from '../../../../src/topics/replication/story/story-of.js';
import { TraceChecker } from '../../../../src/topics/replication/trace/paxos/checker.js';
import { traceOf } from '../../../../src/topics/replication/trace/trace-of.js';
import { largest, sampled } from '../../../law.js';
import { CLUSTER, played } from '../setup.js';
import { firstFault } from '../trace/log.js';

const OPTIONS = { limit: 1e6, symmetry: true };

/**
 * For each rule: how many actions its shortest violation takes, and which rules of a trace it may
 * break first, each with the seed of a schedule that does. No search reaches the violation of
 * promise-not-raised, which takes five servers.
 */
const SHOWS: Record<BreakableRule, [number | undefined, Record<string, number>]> = {
  'skip-phase-1': [6, { 'propose-without-quorum': 0 }],
  'own-value': [10, { 'propose-not-highest': 5 }],
  'lowest-ballot': [13, { 'propose-not-highest': 62 }],
  'forget-promise': [11, { 'promise-forgotten': 1 }],
  'accept-any-ballot': [10, { 'accept-below-promise': 7 }],
  'small-quorums': [2, { 'propose-without-quorum': 0, 'chosen-without-quorum': 2 }],
  'half-is-majority': [10, { 'propose-without-quorum': 0, 'chosen-without-quorum': 2 }],
  'stale-promises': [11, { 'propose-without-quorum': 8, 'propose-not-highest': 825 }],
  'promise-not-raised': [undefined, { 'promise-not-higher': 4, 'accept-below-accepted': 228 }],
  'vote-without-ballot': [13, { 'propose-not-highest': 110 }],
  'notice-without-ballot': [9, { 'chosen-differs': 766 }],
  'unanswered-is-empty': [8, { 'propose-without-quorum': 1, 'propose-not-highest': 32 }],
  'gap-without-phase-1': [13, { 'propose-without-quorum': 7 }],
  'execute-past-gap': [5, { 'execute-past-gap': 3 }],
  'reuse-ballot': [10, { 'ballot-of-another': 1 }],
};

function codeOf(cluster: Cluster, log: readonly PaxosEvent[]): string | undefined {
  const { header, events } = traceOf(cluster, log);
  return firstFault(new TraceChecker(header), events)?.code.replace('trace.', '');
}

describe.each(Object.keys(SHOWS) as BreakableRule[])(
  'with the bug %s planted in Multi-Paxos',
  (broken) => {
    const [length, codes] = SHOWS[broken];
    const cluster = { ...CLUSTER, servers: 4, broken };
    const scheduled = (seed: number) => runToEnd(runSchedules(cluster, { count: 1, seed }));

    if (length !== undefined)
      test('a shortest violation is found, replayed, and rejected by the log checker', async () => {
        const instance = usualInstance(broken);
        const { outcome, depth } = runToEnd(explore(instance, OPTIONS));
        if (outcome.kind !== 'violated') throw new Error('nothing found');
        expect(depth).toBe(length);
        // A story delivers only what was sent, and ends at its first violation.
        const { events, violation } = await played(storyOf(instance, outcome.actions, broken));
        expect([events.at(-1)!.step + 1, violation]).toEqual([
          outcome.actions.length,
          outcome.violation,
        ]);
        const { steps } = replay(instance.cluster, startOf(instance), outcome.actions);
        const log = steps.flatMap((it) => it.events);
        expect(Object.keys(codes)).toContain(codeOf(instance.cluster, log));
      });

    test('the log checker reports only rules that this bug breaks, and misses no violation', () => {
      for (const { last, totals } of sampled([...Array(30).keys()]).map(scheduled)) {
        const code = codeOf(cluster, last);
        if (code ?? totals.found) expect(Object.keys(codes)).toContain(code);
      }
    });

    test.each(Object.entries(codes))(
      'the log of some random schedule is rejected with the error %s',
      (code, seed) => {
        expect(codeOf(cluster, scheduled(seed).last)).toBe(code);
      },
    );
  },
);

/** The instances above with all rules; several rules share one. */
const UNBROKEN = new Map(
  (Object.keys(SHOWS) as BreakableRule[]).map((rule) => {
    const { cluster, ...rest } = usualInstance(rule);
    const instance: Instance = { cluster: { ...cluster, broken: undefined }, ...rest };
    return [JSON.stringify(instance), instance];
  }),
);

const [SMALLEST, ...LARGER] = UNBROKEN.values();

test.each([SMALLEST!, ...largest(...LARGER)])(
  'without a planted bug, Multi-Paxos is safe in every reachable state of %j',
  (instance) => {
    expect(runToEnd(explore(instance, OPTIONS)).outcome).toEqual({ kind: 'holds' });
  },
);
