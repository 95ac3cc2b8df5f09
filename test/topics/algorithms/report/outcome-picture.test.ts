import { expect, test } from 'vitest';
import { sameview } from '../../../app/cli/sameview.js';
import { slowTest } from '../../../law.js';

test.each([
  ['run eig 011 -f 1 --trace', 'round-2 message to'],
  ['run eig 01111 -f 3 --trace', 'too long to show'],
  ['run floodset 011111 -f 1 --trace', 'no room to label'],
  ['refute floodset -n 8 -f 1 -r 1', 'do not fit on their arrows'],
])('the figure of "%s" accounts for the labels that it leaves out', async (line, note) => {
  expect((await sameview(`${line} --format svg`)).stdout).toContain(note);
});

slowTest.each(['text', 'svg'])(
  'as %s, a run says when a forged message has no label',
  async (format) => {
    const drawn = async (forged: string) =>
      (
        await sameview(
          `run eig-majority '0111 p0*1:p1=${forged}' -f 1 --failures byzantine --format ${format}`,
        )
      ).stdout;
    expect(await drawn('[1,1,1,1,1,1,1,1]')).toContain('do not fit on their arrows');
    expect(await drawn('[1]')).not.toContain('do not fit');
  },
);
