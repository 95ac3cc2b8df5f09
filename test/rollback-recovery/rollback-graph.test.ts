import { expect, test } from 'vitest';
import { withCrashes } from '../../src/rollback-recovery/crash.js';
import { recover } from '../../src/rollback-recovery/recovery.js';
import {
  lineByCheckpointGraph,
  lineByRollbackGraph,
} from '../../src/rollback-recovery/rollback-graph.js';
import { law } from '../law.js';
import { runIn } from '../run/format/run-in.js';
import { aCase } from './runs.js';

const RUNS = { numRuns: 1500 };

law([aCase], RUNS)(
  'propagation, the rollback-dependency graph and the checkpoint graph lead to the same line',
  (it) => {
    const { pattern, line } = recover(withCrashes(it.run, it.crashed), it.logged);
    expect(lineByRollbackGraph(pattern)).toEqual(line);
    expect(lineByCheckpointGraph(pattern)).toEqual(line);
  },
);

test('going back to before a receipt also undoes what was sent shortly before that', async () => {
  const { pattern, line } = recover(await runIn('p0: a! x\np1: b! a?\np2: b?\n'));
  expect(line).toEqual([0, 0, 0]);
  expect(lineByRollbackGraph(pattern)).toEqual(line);
  expect(lineByCheckpointGraph(pattern)).toEqual(line);
});
