import { expect, test } from 'vitest';
import { PackedExecution } from '../../../src/kernel/model/packed-execution.js';
import { FAILURES } from '../../../src/lower-bound/failures/failure-kinds.js';
import { continuations, countExecutions } from '../../../src/lower-bound/refute/every-execution.js';

test.each(FAILURES)(
  'executions with %s are valid, differ, and are as many as counted',
  (failures) => {
    const model = { n: 3, f: failures === 'general-omission' ? 1 : 2, rounds: 2, failures };
    const all = [...continuations(model, { inputs: [0, 0, 0], crashes: [] }, 0)];
    expect(all.filter((it) => new PackedExecution(model).load(it))).toEqual([]);
    expect(8n * BigInt(new Set(all.map((it) => JSON.stringify(it))).size)).toBe(
      countExecutions(model),
    );
  },
);
