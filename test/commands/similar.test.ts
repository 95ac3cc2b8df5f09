import { expect, test } from 'vitest';
import { sameview } from '../app/cli/sameview.js';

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
  expect(stdout.split('\n').toSpliced(2, 5)).toEqual([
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

test.each([
  ['alpha^0 alpha^1 -n 4', 'n=4, f=1, rounds=1'],
  ['alpha^0 alpha^1 -n 9 -r 3', 'n=9, f=3, rounds=3'],
  ["'00000 p0@1 p1@1' 11111 -r 2", 'n=5, f=3, rounds=2'],
])('without -f, the smallest f that connects %s is reported', async (ends, model) => {
  const { exit, stdout } = await sameview(`similar ${ends}`);
  expect(exit).toBe(1);
  expect(stdout.split('\n')[1]).toBe(`But a chain of links connects them (≈) for ${model}.`);
});

test('only an f that the user gave is said to have no chain', async () => {
  const secondLine = async (line: string) => (await sameview(line)).stdout.split('\n')[1];
  expect(await secondLine("similar '0000 p0@1 p1@1' 1111 -r 2")).toBe(
    'Use -f to ask whether a chain of links connects them (≈).',
  );
  expect(await secondLine('similar 000 111 -r 2 -f 1')).toMatch(/^No chain connects them/);
});

test.each([
  ['000 100', true],
  ["'0000 p0@1 p1@1' 1111 -r 2", undefined],
  ['000 100 -f 0 -r 1', false],
  ["000 '000 p0@1'", true],
])('in JSON, `connected` for %s is %s', async (ends, connected) => {
  expect(JSON.parse((await sameview(`similar ${ends} --json`)).stdout).connected).toBe(connected);
});

test.each([
  ['α_1^1 α_2^1', 0, /α_1\^1 ~p0 α_2\^1.*first +1000 p1@1-p3 = α_1\^1/s],
  ['α_1^1 α_2^1 -p p3', 0, /^similar: p3 cannot.*α_1\^1 ~p3 α_2\^1/s],
  ['α_1^1 α_2^1 -p p2', 1, /^not similar: p2 can distinguish.*similar for p0 and p3/s],
  ['α_1^1 α_2^1 -p p1', 1, /^not similar: p1 is faulty/],
  ['α_1^0 α_2^0 -p p1 -f 2', 1, /learns that p2 missed p0 in round 1/],
  ['α^0 α^4 -f 1', 1, /α\^0 ≈ α\^4/],
])('similar %s answers in the user’s names', async (line, exit, words) => {
  expect(await sameview(`similar ${line} -n 4`)).toMatchObject({
    exit,
    stdout: expect.stringMatching(words),
  });
});
