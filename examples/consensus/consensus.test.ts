import fc from 'fast-check';
import { executions } from 'sameview/fast-check';
import { replay } from 'sameview/refute';
import { always, expectCorrect } from 'sameview/testing';
import { expect, test } from 'vitest';
import { algorithm } from './consensus.js';

// As a URL it runs in a process of its own. The import above lets watch mode see it change.
const MODULE = new URL('./consensus.ts', import.meta.url);

test('it solves consensus in every execution with four processes and two crashes', async () => {
  await expectCorrect(MODULE, { n: 4, f: 2 });
});

test('one round fewer is not enough, and the message shows where it fails', async () => {
  await expect(expectCorrect(MODULE, { n: 4, f: 2, rounds: 2 })).rejects.toThrow(
    /p\d decides \d and p\d decides \d, and both are correct/,
  );
});

test('no process ever holds a value that is not an input', async ({ signal }) => {
  await expectCorrect(algorithm, {
    n: 4,
    f: 2,
    checks: [
      always(({ states, correct, inputs }) => correct.every((p) => inputs.includes(states[p]!))),
    ],
    signal,
  });
});

test('no process decides a value larger than its input', () => {
  const model = { n: 5, f: 2, rounds: 3 };
  fc.assert(
    fc.property(executions(model), (execution) => {
      const result = replay(algorithm, execution, { f: model.f });
      if (result.kind !== 'replayed') throw new Error(result.kind);
      for (const [p, decision] of result.outcome.decisions.entries())
        if (decision !== undefined)
          expect(decision.value).toBeLessThanOrEqual(execution.inputs[p]!);
    }),
  );
});
