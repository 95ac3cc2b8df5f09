import { describe, expect, test } from 'vitest';
import { sameview } from '../../app/cli/sameview.js';

describe.each(['check', 'expand', 'draw'])('%s takes n from the written inputs', (command) => {
  test.each([
    '0000 ~ 0000 p0@1-p1',
    '0000 p0@1-p1..p2 ~ 0000 p0@1-p1..p3',
    '0^4 ~ 0^4 p0@1-p1',
    'α^0 ~ 0^2 0^2 p0@1-p1',
    '0^{f+3} ~ 0^n p0@1-p1',
    '0000 p0@1-p4 ~ 0000 p1@1-p4',
  ])('of %s', async (chain) => {
    const { stderr, ...implied } = await sameview([command, chain, '-f', '1']);
    expect(stderr).toContain('read with -n 4 -f 1');
    expect(await sameview([command, chain, '-f', '1', '-n', '4'])).toMatchObject(implied);
  });
});

test.each([
  "check '0000 p0@1-p1..p2 ~ 0000 p0@1-p1..p3'",
  "check 'α^0 ≈ α^n' -f 1 --from 0000 --allow-gaps",
  "generate -f 1 --between α^0 '0000 p0@1'",
])('%s has four processes', async (line) => {
  const { exit, stdout } = await sameview(`${line} -n 4`);
  expect(exit).toBe(0);
  expect(await sameview(line)).toMatchObject({ exit, stdout });
});

test('n is f+2 if no inputs are written out', async () => {
  expect((await sameview("check '0^n ~ α_1^0' -f 1")).stderr).toContain('read with -n 3 -f 1');
});

const ONE_ROUND =
  '0000 ~ 0000 p0@1:p2 p1@1:p2 ~ 1100 p0@1:p2 p1@1:p2 ~ 1100 ~ 1100 p2@1:p0 p3@1:p0 ~ ' +
  '1111 p2@1:p0 p3@1:p0 ~ 1111';

test.each([
  ['inferred rounds', [ONE_ROUND], true],
  ['inferred rounds and a stated n', [ONE_ROUND, '-n', '4'], true],
  ['inferred rounds and omissions', [ONE_ROUND, '--failures', 'send-omission'], true],
  ['inferred rounds and a gap', ['0000 ~ 0000 p0@1:p2 p1@1:p2 ≈ 1111'], true],
  ['rounds that the user has chosen', [ONE_ROUND, '-r', '1'], false],
  ['enough rounds', ['000 ≈ 111'], false],
  ['ends that prove no bound', ['0000 ~ 0000 p0@1:p2 p1@1:p2'], false],
])('a note says whether a chain in quotes with %s misses the bound', async (_, words, misses) => {
  const { exit, stderr } = await sameview(['check', ...words]);
  expect(exit).toBe(0);
  expect(stderr).not.toContain('warning');
  expect(/note: .* does not rule out 2\s+rounds/.test(stderr)).toBe(misses);
});

test('a chain in quotes with too few rounds in its model line fails, without a note', async () => {
  const { exit, stdout, stderr } = await sameview(['check', `n=4 f=2 rounds=1\n${ONE_ROUND}`]);
  expect(exit).toBe(1);
  expect(stdout).toMatch(/^unfinished: .*claim\.few-rounds/s);
  expect(stderr).not.toContain('does not rule out');
});

test('verify fails too few rounds, and does not repeat that in a note', async () => {
  const { exit, stderr } = await sameview(['verify', `n=4 f=2 rounds=1\n${ONE_ROUND}`]);
  expect(exit).toBe(1);
  expect(stderr).not.toContain('note:');
});
