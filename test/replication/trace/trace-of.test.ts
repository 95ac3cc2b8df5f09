import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Cluster } from '../../../src/replication/protocol/cluster.js';
import { BREAKABLE_RULES, type BreakableRule } from '../../../src/replication/protocol/rule.js';
import { EVERY_FAULT, randomSchedule } from '../../../src/replication/search/schedule.js';
import { checkTrace, type TraceVerdict } from '../../../src/replication/trace/check.js';
import type { TraceRule } from '../../../src/replication/trace/rule.js';
import { formatTrace, traceOf } from '../../../src/replication/trace/trace-of.js';
import { sameview } from '../../cli/sameview.js';
import { law, seeds } from '../../law.js';

const CLUSTER: Cluster = {
  servers: 4,
  leaders: 2,
  slots: undefined,
  fill: 'no-op',
  broken: undefined,
};

/** A random schedule, and what the checker of traces says of what happened in it. */
async function checked(
  cluster: Cluster,
  seed: number,
): Promise<{ verdict: TraceVerdict; isViolated: boolean }> {
  const { events, violation } = randomSchedule({ ...EVERY_FAULT, cluster, seed });
  const verdict = await checkTrace([Buffer.from(formatTrace(traceOf(cluster, events)))]);
  return { verdict, isViolated: violation !== undefined };
}

const anyCluster: fc.Arbitrary<Cluster> = fc
  .record({
    servers: fc.integer({ min: 1, max: 7 }),
    leaders: fc.integer({ min: 1, max: 3 }),
    slots: fc.constantFrom(undefined, 4),
    fill: fc.constantFrom('no-op' as const, 'commands' as const),
    broken: fc.constant(undefined),
  })
  .map((cluster) => ({ ...cluster, leaders: Math.min(cluster.leaders, cluster.servers) }));

law([anyCluster, fc.nat()], { numRuns: 200 })(
  'what the simulator does under faults is a trace that is accepted',
  async (cluster, seed) => {
    const { verdict } = await checked(cluster, seed);
    expect(verdict).toMatchObject({ kind: 'accepted' });
  },
);

/** Which rules of a trace a broken rule of the protocol may break first. */
const SHOWS: Readonly<Record<BreakableRule, readonly TraceRule[]>> = {
  'skip-phase-1': ['trace.propose-without-quorum'],
  'own-value': ['trace.propose-not-highest'],
  'lowest-ballot': ['trace.propose-not-highest'],
  'forget-promise': ['trace.promise-forgotten'],
  'accept-any-ballot': ['trace.accept-below-promise'],
  'small-quorums': ['trace.propose-without-quorum', 'trace.chosen-without-quorum'],
  'half-is-majority': ['trace.propose-without-quorum', 'trace.chosen-without-quorum'],
  'stale-promises': ['trace.propose-without-quorum', 'trace.propose-not-highest'],
  'promise-not-raised': ['trace.accept-below-accepted', 'trace.promise-not-higher'],
  'vote-without-ballot': ['trace.propose-not-highest'],
  'notice-without-ballot': ['trace.chosen-differs'],
  'unanswered-is-empty': ['trace.propose-without-quorum', 'trace.propose-not-highest'],
  'gap-without-phase-1': ['trace.propose-without-quorum'],
  'execute-past-gap': ['trace.execute-past-gap'],
  'reuse-ballot': ['trace.ballot-of-another'],
};

/** Few schedules show these mistakes, so the search begins at one that is known to. */
const FIRST_SEEDS: Readonly<Partial<Record<BreakableRule, number>>> = {
  'stale-promises': 825,
  'promise-not-raised': 228,
  'vote-without-ballot': 110,
  'notice-without-ballot': 766,
};

describe.each(Object.keys(BREAKABLE_RULES) as BreakableRule[])(
  'the trace of servers that break the rule %s',
  (broken) => {
    const fitting: readonly string[] = SHOWS[broken];

    test('is rejected for what it shows of that, always if it leads to a violation', async () => {
      for (const seed of seeds(30)) {
        const { verdict, isViolated } = await checked({ ...CLUSTER, broken }, seed);
        if (verdict.kind !== 'accepted') expect(fitting).toContain(verdict.diagnostic.code);
        else expect(isViolated).toBe(false);
      }
    });

    // No search reaches the violation of this one: it takes five servers.
    if (broken !== 'promise-not-raised')
      test('is rejected for that in a shortest run to a violation', async () => {
        const { stdout: stdin } = await sameview(
          `replicate explore --break ${broken} --format trace`,
        );
        const { stdout, exit } = await sameview('replicate trace - --reporter json', { stdin });
        expect(exit).toBe(1);
        expect(fitting).toContain(JSON.parse(stdout).diagnostics[0].code);
      });

    test.each(fitting)('is rejected for %s under some schedule', async (code) => {
      const isShown = async (seed: number): Promise<boolean> => {
        const { verdict } = await checked({ ...CLUSTER, broken }, seed);
        return verdict.kind === 'rejected' && verdict.diagnostic.code === code;
      };
      let seed = FIRST_SEEDS[broken] ?? 0;
      while (!(await isShown(seed))) expect(++seed).toBeLessThan(3000);
    });
  },
);
