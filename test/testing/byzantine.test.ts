import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Execution } from '../../src/kernel/model/execution.js';
import { formatExecution } from '../../src/lower-bound/chain/notation.js';
import { forgeriesIn } from '../../src/lower-bound/failures/adversary.js';
import type { Algorithm } from '../../src/refute/algorithm/algorithm.js';
import { bundled } from '../../src/refute/bundled/bundled.js';
import { replay } from '../../src/refute/replay.js';
import { executions, expectCorrect, type NotCorrect } from '../../src/testing/index.js';
import { law } from '../law.js';

const BYZANTINE = { n: 5, f: 1, failures: 'byzantine' } as const;
const AGREEMENT = { ...BYZANTINE, properties: ['agreement'] };
const CLEAN = { n: 4, f: 2, rounds: 1, failures: 'clean-crash' } as const;

/** Only fails on a forged message, which needs escapes in a JavaScript string. */
const quoting: Algorithm<number, string> = {
  name: 'quoting',
  rounds: () => 2,
  init: () => 0,
  send: () => undefined,
  receive: (_value, _round, inbox) => inbox.length,
  decide: (value) => value,
  byzantineMessages: () => [['a b', '\\']],
};

const failureOf = (check: Promise<void>) =>
  check.then(
    () => expect.fail('the check passed'),
    (error: NotCorrect) => error,
  );

test('expectCorrect proves phase king, and FloodSet in one round of clean crashes', async () => {
  await expectCorrect(bundled.get('phase-king')!, BYZANTINE);
  await expectCorrect('floodset', CLEAN);
});

test('the options in a Byzantine failure reproduce it', async () => {
  const { again, counterexample } = await failureOf(expectCorrect(quoting, AGREEMENT));
  const execution = new Function(`return ${/execution: ('.*')/.exec(again!)![1]}`)();
  expect(execution).toContain("'a b'");
  const repeated = await failureOf(expectCorrect(quoting, { ...AGREEMENT, execution }));
  expect(repeated.counterexample).toBe(counterexample);
});

test.each([
  [{ ...BYZANTINE, execution: '00000 p0*1' }, 'such as "0111 p0*1:p1=0"'],
  [{ ...BYZANTINE, execution: '00000 p0* p1*' }, /Byzantine|faulty/],
  [{ ...CLEAN, execution: '0111 p0@1:p1' }, /clean/],
])('expectCorrect rejects the execution in %j', async (expectation, reason) => {
  await expect(expectCorrect('floodset', expectation)).rejects.toThrow(reason);
});

const aModel = fc.record({
  n: fc.integer({ min: 2, max: 5 }),
  f: fc.integer({ min: 0, max: 2 }),
  rounds: fc.integer({ min: 0, max: 3 }),
  failures: fc.constantFrom('byzantine', 'clean-crash'),
});

law([aModel.chain((model) => fc.tuple(fc.constant(model), executions(model)))])(
  'every generated execution can be replayed in its model',
  ([model, execution]) => {
    expect(replay(bundled.get('majority')!, execution, model).kind).toBe('replayed');
  },
);

test('a Byzantine execution uses the given messages, and shrinks to what is needed', () => {
  const isForged = (it: Execution) =>
    forgeriesIn(it).some(({ round, forged }) => round === 2 && forged?.[1] === '[0,1]');
  const arbitrary = executions({ ...BYZANTINE, rounds: 3 }, ['a', '[0,1]']);
  const result = fc.check(
    fc.property(arbitrary, (it) => !isForged(it)),
    { seed: 1 },
  );
  expect(formatExecution(result.counterexample![0])).toMatch(/^00000 p\d\*2:p1=\[0,1\]$/);
  expect(() => executions({ ...BYZANTINE, rounds: 3 }, ['0,1'])).toThrow('not "0,1"');
});
