import { expect, test } from 'vitest';
import { Difference } from '../../../src/kernel/chain/difference.js';
import type { Model } from '../../../src/kernel/model/model.js';
import { PackedExecution } from '../../../src/kernel/model/packed-execution.js';
import { formatExecution } from '../../../src/model/notation/notation.js';
import { everyExecution } from '../../oracle/enumerate.js';
import { allProcesses } from '../../oracle/similar.js';
import { isCorrect, Names, viewsOf } from '../../oracle/views.js';

/** Per execution what each process sees in the end; undefined for a faulty one. */
function seenIn(model: Model) {
  const names = new Names();
  return everyExecution(model).map((execution) => {
    const views = viewsOf(execution, model.rounds, names)[model.rounds]!;
    const pattern = new PackedExecution(model);
    expect(pattern.load(execution)).toBeUndefined();
    return {
      execution,
      pattern,
      views: views.map((view, p) => (isCorrect(execution, p) ? view : undefined)),
    };
  });
}

test.each([
  { n: 3, f: 1, rounds: 1, failures: 'send-omission' },
  { n: 3, f: 1, rounds: 1, failures: 'receive-omission' },
  { n: 2, f: 2, rounds: 1, failures: 'general-omission' },
  { n: 2, f: 1, rounds: 2, failures: 'general-omission' },
  { n: 2, f: 2, rounds: 2, failures: 'one-per-round' },
  { n: 3, f: 1, rounds: 1, values: 3 },
] as const)(
  'for all pairs of executions of %o, the lowest-numbered witness matches the definition',
  (model) => {
    const all = seenIn(model);
    const difference = new Difference(model);
    const processes = allProcesses(model);
    const wrong: string[] = [];
    const zeros = all.filter(({ execution }) => execution.inputs.every((it) => it === 0));
    for (const a of zeros) {
      for (const b of all) {
        difference.propagate(a.pattern, b.pattern);
        const expected = processes.find(
          (p) => a.views[p] !== undefined && a.views[p] === b.views[p],
        );
        if (difference.witness(a.pattern, b.pattern) !== expected)
          wrong.push(`${formatExecution(a.execution)} ~ ${formatExecution(b.execution)}`);
      }
    }
    expect(all.length).toBeGreaterThan(20);
    expect(wrong).toEqual([]);
  },
);
