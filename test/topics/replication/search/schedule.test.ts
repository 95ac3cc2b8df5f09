import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { runToEnd } from '../../../../src/support/work.js';
import type { BreakableRule } from '../../../../src/topics/replication/protocol/rule.js';
import { EVERY_FAULT, runSchedules } from '../../../../src/topics/replication/search/schedule.js';
import { formatTrace, traceOf } from '../../../../src/topics/replication/trace/trace-of.js';
import { runFault } from '../../../../src/topics/rollback-recovery/run-fault.js';
import { draws, law } from '../../../law.js';
import { anyCluster, CLUSTER } from '../setup.js';
import { outcome } from '../trace/log.js';
import { randomSchedule } from './random-schedule.js';

describe('a random schedule', () => {
  law([anyCluster, fc.integer()], { numRuns: draws(200) })(
    'violates no safety rule under any faults, and its log is accepted by the log checker',
    async (cluster, seed) => {
      const { violation, run, events } = randomSchedule({ ...EVERY_FAULT, cluster, seed });
      expect([violation, runFault(run)]).toEqual([undefined, undefined]);
      expect(await outcome(formatTrace(traceOf(cluster, events)))).toBe('accepted');
    },
  );

  test('is the same for the same seed, whether or not it is recorded', () => {
    const { events } = randomSchedule({ ...EVERY_FAULT, cluster: CLUSTER, seed: 1 });
    expect(runToEnd(runSchedules(CLUSTER, { count: 1, seed: 1 })).last).toEqual(events);
  });

  test.each<BreakableRule>([
    'skip-phase-1',
    'own-value',
    'small-quorums',
    'gap-without-phase-1',
    'execute-past-gap',
    'reuse-ballot',
  ])('finds a violation for the easily triggered mistake %s', (broken) => {
    const { totals } = runToEnd(runSchedules({ ...CLUSTER, broken }, { count: 1000, seed: 0 }));
    expect(totals.found).toBeDefined();
  });
});
