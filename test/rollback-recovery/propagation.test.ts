import { expect, test } from 'vitest';
import { withCrashes } from '../../src/rollback-recovery/crash.js';
import { patternOf } from '../../src/rollback-recovery/pattern.js';
import { propagate } from '../../src/rollback-recovery/recovery.js';
import { runIn } from '../run/format/run-in.js';

const propagated = async (text: string) =>
  propagate(patternOf(withCrashes(await runIn(text), [0])));

test('of several orphans a process rejects the one that it received first', async () => {
  const { line } = await propagated('p0: a! b!\np1: b? [] a?\n');
  expect(line).toEqual([0, 0]);
});

test('those who have to go back for the same reason do so in their order', async () => {
  const { steps } = await propagated('p0: b! c! a!\np1: a?\np2: b?\np3: c?\n');
  expect(steps.map(({ process }) => process)).toEqual([0, 1, 2, 3]);
});
