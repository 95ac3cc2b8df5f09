import { expect, test } from 'vitest';
import { sameview } from '../cli/sameview.js';

test('the output says which processes are witnesses, faulty, or see a difference', async () => {
  const { exit, stdout } = await sameview(['similar', '0000', '0000 p0@1-p3', '-f', '1']);
  expect(exit).toBe(0);
  for (const line of [
    /p0 {2}faulty/,
    /p1 {2}witness/,
    /p2 {2}witness/,
    /p3 {2}differs {2}receives p0's round-1 message only in the first/,
  ])
    expect(stdout).toMatch(line);
});

test('exits with 1 if the two executions are not similar', async () => {
  expect(await sameview(['similar', '000', '000 p0@1', '-f', '1'])).toMatchObject({
    exit: 1,
    stdout: expect.stringMatching(
      /^not similar: no process is correct and has the same view in both\nBut a chain/,
    ),
  });
});

test('the explanation of a difference abbreviates a long path of messages', async () => {
  const n = 9;
  const crashes = Array.from({ length: n - 2 }, (_, p) => `p${p}@${p + 1}:p${p + 1}`).join(' ');
  const { stdout } = await sameview([
    'similar',
    `${'0'.repeat(n)} ${crashes}`,
    `1${'0'.repeat(n - 1)} ${crashes}`,
    '-f',
    `${n - 2}`,
  ]);
  expect(stdout).toMatch(
    /p7 {2}differs {2}receives .* round-7 .*through 5 more processes, because p0 has a/,
  );
});

test('executions with more than two input values can be compared', async () => {
  const { stdout } = await sameview("similar '0120 p1@1' '0220 p1@1' -f 1 --values 3");
  expect(stdout.split('\n').toSpliced(2, 3)).toEqual([
    'similar: p0, p2 and p3 cannot distinguish the executions',
    'Every algorithm that solves consensus on 3 values in 1 round with n=4 processes and up to 1 ' +
      'crash decides the same value in both.',
    '',
    '  p0  witness  has the same view in both',
    '  p1  faulty   crashes in both executions',
    '  p2  witness  has the same view in both',
    '  p3  witness  has the same view in both',
    '',
  ]);
});

test('the report repeats each execution in the notation that the user typed', async () => {
  expect((await sameview("similar 000 '000 p0@1:p1'")).stdout).toContain('second  000 p0@1:p1\n');
});
