import { expect, test } from 'vitest';
import { editedLines } from '../../../src/support/input/fix.js';
import { sameview } from '../../app/cli/sameview.js';
import { PROOFS } from '../fix/drafts.js';

const ONE_CRASH = PROOFS.plain.slice(1);
const TWO_CRASHES = ['0000', '~p1 0000 p0@2-p3', '~p1 0000 p0@2:p1', '~p2 0000 p0@2'];
const WITH_HELPER = [...TWO_CRASHES, '~p1 0000 p0@2 p3@2-p2'];

/** The first error's hint, and the lines after its fix, if it has one. */
async function adviceFor(lines: readonly string[], command = 'check') {
  const { stdout } = await sameview(`${command} - --json`, { stdin: lines.join('\n') });
  const result = JSON.parse(stdout);
  const [{ hint, fix }] = (result.files?.[0] ?? result).diagnostics;
  return { hint, fixed: fix && editedLines(lines, fix.edits) };
}

test.each([
  ['n=4 f=2 rounds=3', 'n=4 f=2 rounds=2', TWO_CRASHES],
  ['n=4 t=2 r=3 # as in FloodSet', 'n=4 t=2 r=2 # as in FloodSet', TWO_CRASHES],
  ['n=3 f=1 rounds=2', 'n=3 f=1 rounds=1', ONE_CRASH],
  ['n=4 f=1', 'n=3 f=1', ONE_CRASH],
  ['n=3 f=2', 'n=4 f=2', TWO_CRASHES],
  ['n=4 f=2 rounds=1', 'n=4 f=2 rounds=2', TWO_CRASHES],
  ['n=4 f=1', 'n=4 f=2', WITH_HELPER],
])('the fix turns the model line %s into %s', async (written, meant, steps) => {
  for (const command of ['check', 'verify']) {
    expect((await adviceFor([written, ...steps], command)).fixed).toEqual([meant, ...steps]);
  }
});

test.each([
  ['its failures need the extra round', ['n=3 f=1 rounds=2', '000', '~p2 000 p0@2-p2']],
  ['its inputs are too few for its crashes', ['n=4 f=2', '000', '~p1 000 p0@2-p2']],
  ['it has too few processes', ['n=2 f=1', '00', '~p0 00 p0@1-']],
])('a draft whose bound cannot be proven gets no edit if %s', async (_, lines) => {
  expect((await adviceFor(lines)).fixed).toBeUndefined();
});

test('a chain that is not meant to prove the bound keeps its model line', async () => {
  const lines = ['n=3 f=1 rounds=2', '000', '~p2 000 p0@2-p2'];
  const { fixed } = await adviceFor(lines, 'check --claim similar');
  expect(fixed).toEqual(lines.with(2, '~p1 000 p0@2-p2'));
});

test('one execution with too few inputs is not blamed on the model line', async () => {
  const { hint, fixed } = await adviceFor(['n=4 f=2', ...TWO_CRASHES.with(0, '000')]);
  expect(hint).toContain('one digit');
  expect(fixed?.[0] ?? 'n=4 f=2').toBe('n=4 f=2');
});

test.each([
  ['from 0', 'n=3 f=1', ONE_CRASH, (line: string) => line.replace('@1', '@0')],
  [
    'on through the chain',
    'n=3 f=1',
    ONE_CRASH,
    (line: string) => line.replace('p1@1', 'p1@2').replace('p2@1', 'p2@3'),
  ],
])('rounds that count %s are all corrected for %s', async (_, model, steps, miscount) => {
  expect((await adviceFor([model, ...steps.map(miscount)])).fixed).toEqual([model, ...steps]);
});
