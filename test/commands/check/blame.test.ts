import { describe, expect, test } from 'vitest';
import { sameview } from '../../app/cli/sameview.js';

const HEADER = 'sameview/chain 1\nn=3 f=1\n';
const UNFINISHED = 'unfinished: n=3, f=1: every link is valid, but the proof has a gap';

describe('a gap', () => {
  test.each(['α^0 ≈ α^3', '000 ~ ... ~ 111', 'α^i ≈ α^{i+1}', 'α^3 ≈ α^0'])(
    'in %s leaves a proof unfinished, and expand finishes it',
    async (text) => {
      const stdin = `${HEADER}${text}\n`;
      const { exit, stdout } = await sameview('verify -', { stdin });
      expect(exit).toBe(1);
      expect(stdout).toContain('claim.gap');
      expect(stdout).toContain(UNFINISHED);
      expect(stdout).toContain('sameview expand');

      const expanded = await sameview('expand -', { stdin });
      expect((await sameview('verify -', { stdin: expanded.stdout })).exit).toBe(0);
    },
  );

  test('that is false is neither called unfinished nor left to expand', async () => {
    const stdin = 'sameview/chain 1\nn=3 f=1 rounds=2\n000 ≈ 111\n';
    const { stdout } = await sameview('verify -', { stdin });
    expect(stdout).toContain('chain.not-connected: no chain connects 000 to 111');
    expect(stdout).not.toMatch(/unfinished|expand/);
  });

  test('is left to the author with --hints few', async () => {
    const { stdout } = await sameview('verify - --hints few', { stdin: `${HEADER}000 ≈ 111\n` });
    expect(stdout).toContain(UNFINISHED);
    expect(stdout).not.toContain('expand');
  });
});

describe('a range of sizes', () => {
  test.each(['verify - -n 3..4 -f 1', 'check - -n 3..4'])(
    'is blamed by %s if the chain has one size',
    async (line) => {
      const { exit, stdout } = await sameview(line, { stdin: `${HEADER}000\n` });
      expect(exit).toBe(1);
      expect(stdout).toContain(
        '3:1: execution.inputs-length: this chain is only for n=3, but the range includes n=4',
      );
      expect(stdout).not.toContain('invalid');
    },
  );

  test.each(['0^{n-1}', '000 ~ 00'])('is not blamed for %s, which fits no size', async (text) => {
    const { stdout } = await sameview('check - -n 3..4', { stdin: `${HEADER}${text}\n` });
    expect(stdout).toContain('execution.inputs-length');
    expect(stdout).not.toContain('only for');
  });
});
