import { execFileSync } from 'node:child_process';
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';
import type { Execution } from '../../../../src/kernel/model/execution.js';
import { PackedExecution } from '../../../../src/kernel/model/packed-execution.js';
import { executions } from '../../../../src/topics/algorithms/library/executions.js';
import { law, slowTest } from '../../../law.js';
import { PROCESS_FAILURES } from '../../../process-failures.js';

const aModel = fc.record({
  n: fc.integer({ min: 1, max: 6 }),
  f: fc.constant(1),
  rounds: fc.integer({ min: 0, max: 3 }),
  failures: fc.constantFrom(...PROCESS_FAILURES),
});

law([aModel.chain((model) => fc.tuple(fc.constant(model), executions(model)))])(
  'every generated execution is valid in the model',
  ([model, execution]) => {
    expect(new PackedExecution(model).load(execution)).toBeUndefined();
  },
);

test('a generated execution shrinks to a minimal counterexample', () => {
  const crashesInRound2 = ({ crashes }: Execution) => crashes.some(({ round }) => round >= 2);
  const result = fc.check(
    fc.property(executions({ n: 4, f: 2, rounds: 3 }), (it) => !crashesInRound2(it)),
    { seed: 1 },
  );
  expect(result.counterexample).toEqual([
    { inputs: [0, 0, 0, 0], crashes: [{ process: 0, round: 2, reaches: [1, 2, 3] }] },
  ]);
});

slowTest('without fast-check, expectCorrect works and executions() says to install it', () => {
  const folder = mkdtempSync(join(tmpdir(), 'sameview-test-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const part of [
    'package.json',
    'bin',
    'dist/topics/algorithms/testing.js',
    'dist/shared',
    'dist/topics/algorithms/isolation',
  ])
    cpSync(part, join(folder, part), { recursive: true });
  const program = `
    import { executions, expectCorrect } from 'sameview/testing';
    await expectCorrect('floodset', { n: 4, f: 1 });
    try { executions({ n: 3, f: 1, rounds: 1 }); } catch ({ message }) { console.log(message); }`;
  const options = { cwd: folder, encoding: 'utf8' } as const;
  expect(execFileSync('node', ['--input-type=module', '-e', program], options)).toBe(
    'executions needs fast-check: npm install --save-dev fast-check\n',
  );
});
