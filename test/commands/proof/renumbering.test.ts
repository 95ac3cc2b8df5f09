import { expect, test } from 'vitest';
import { sameview } from '../../app/cli/sameview.js';
import { slowTest } from '../../law.js';

async function expectWorkingHint(line: string): Promise<void> {
  const { stdout, stderr } = await sameview(line);
  expect(stdout + stderr).toContain('to number the processes p1 to p3, add --first 1');
  expect((await sameview(`${line} --first 1`)).exit).toBe(0);
}

test.each([
  "check '000 ~ 000 p3@1-p2' -n 3 -f 1",
  "check '000 ~p3 000 p1@1-p2' -f 1 --all",
  "check '000 ~p2 000 p1@1-p3' -f 1",
  "check '000 p1@1-p3 ~ 000'",
  "check '000 ~ 000 p3@1-p2' -f 1 --to '000 p3@1-p2'",
  "expand '000 ~ 000 p3@1-p2' -f 1",
  "draw '000 ~ 000 p3@1-p2' -f 1",
  "draw '001 p3@1:p1'",
  "view '000 p1@1-p3'",
  "view '000 p1@1-p2..p3'",
  'view 001 --process p3',
  "similar 000 '000 p3@1-p1'",
  "generate -n 3 -f 1 --between 000 '000 p3@1'",
])('%s suggests --first 1, which then works', expectWorkingHint);

slowTest.each(["run floodset '001 p3@1:p1' -f 1", "valence floodset '001 p3@1:p1' -f 1"])(
  '%s suggests --first 1, which then works',
  expectWorkingHint,
);

test.each([
  "view '000 p0@1-p3'",
  "view '000 p4@1'",
  "view '000 p3@1:p7'",
  "view '000 p0@1' --process p3",
  "view '000 p4@1' --first 1",
])('%s does not suggest --first 1, which would not help', async (line) => {
  const { exit, stderr } = await sameview(line);
  expect(exit).toBe(2);
  expect(stderr).not.toContain('--first');
});

test.each([
  ['000 ~ 000 p3@1-p2\n', 'add --first 1'],
  ['n=3 f=1\n000 ~ 000 p3@1-p2\n', 'add first=1 to the model line'],
])('the hint for %j names a model line only if there is one', async (stdin, hint) => {
  expect((await sameview('check - -n 3 -f 1 --hints few', { stdin })).stdout).toContain(hint);
});
