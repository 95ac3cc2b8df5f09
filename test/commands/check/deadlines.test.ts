import { expect, test } from 'vitest';
import { sameview } from '../../app/cli/sameview.js';
import { slowTest } from '../../law.js';

test.each(['-n 4 -f 2', '-n 4..5 -f 2', '-n 4 -f 2 --why', '-'])(
  'check %s leaves a deadline after the last round out of its verdict, and fails without -r',
  async (options) => {
    const { stdout: stdin } = await sameview('generate -n 4 -f 2');
    const line = `check ${options} --deadline 1,2,3`;
    const { exit, stdout } = await sameview(line, { stdin });
    expect(exit).toBe(1);
    expect(stdout).toContain('by round 1 without failures and by round 2 with 1 failure.');
    expect(stdout).not.toContain('round 3');
    expect(stdout).toMatch(/claim.late-deadline: .*-r 3.*add -r 2/s);

    const waived = await sameview(`${line} -r 2`, { stdin });
    expect([waived.exit, waived.stderr]).toEqual([0, expect.stringContaining('late-deadline')]);
  },
);

test('a verdict has no condition if every deadline is after the last round', async () => {
  const { stdout } = await sameview('check -n 3 -f 1 --deadline 2 --json');
  expect(JSON.parse(stdout)).toMatchObject({
    conclusion: expect.stringContaining('up to 1 crash. '),
    model: { problem: { deadline: [2] } },
    warnings: [{ code: 'claim.late-deadline' }],
  });
});

test('a deadline for more than f failures is not named, and needs no more rounds', async () => {
  const { stdout, stderr } = await sameview('check -n 4 -f 2 --deadline 1,2,2,2,5');
  expect(stdout).toContain('by round 2 with up to 2 failures.');
  expect(stderr).toBe('');
});

slowTest('a range of sizes has every kind of warning that one of its sizes has', async () => {
  const stdin = 'f=1\nα_0^i ~ … ~ α_{n-1}^i ~ β_{n-1}^i ~ … ~ β_0^i for i ≤ 2\n';
  const { stdout } = await sameview('check - -n 3..5 --deadline 1,2 --json', { stdin });
  expect(JSON.parse(stdout).warnings).toMatchObject([
    { code: 'claim.late-deadline' },
    { code: 'claim.unproven', message: expect.stringMatching(/n=4.*1 larger size/) },
  ]);
});
