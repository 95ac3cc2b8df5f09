import { beforeEach, expect, test } from 'vitest';
import { sharedFolder } from '../../../folder.js';
import { sameview } from '../../cli/sameview.js';

const folder = sharedFolder();

// The project's own folder has scenarios.
beforeEach(() => {
  const before = process.cwd();
  process.chdir(folder);
  return () => process.chdir(before);
});

test.each([
  ['generate 3 1', '"sameview generate -n 3 -f 1"'],
  ['generate 4 1 -r 1', '"sameview generate -n 4 -f 1 -r 1"'],
  ['solve 4 -f 2', '"sameview solve -n 4 -f 2"'],
  ['generate 3 1 1', 'generate --help'],
  ['generate 3 -n 3 -f 1', 'generate --help'],
  ['explain -n 4 -f 2', 'run: sameview check -n 4 -f 2 --why'],
  ['explain -n 4', 'run: sameview check -n 3 -f 1 --why'],
  ['check scenarios/', 'that come with sameview, run: sameview scenarios'],
  ['verify k.simplices --agreement 2', 'leave out --agreement'],
  ['check -n 5 -f 2 --agreement 2', '"sameview generate -n 5 -f 2 --agreement 2"'],
])('"%s" gets a hint that leads on', async (line, hint) => {
  const { exit, stderr } = await sameview(line);
  expect([exit, stderr]).toEqual([2, expect.stringContaining(hint)]);
});

test('verify gives the same hint for the bundled scenarios, in its report', async () => {
  const { exit, stdout } = await sameview('verify scenarios');
  expect([exit, stdout]).toEqual([2, expect.stringContaining('run: sameview scenarios')]);
});

test('a missing file in a folder of scenarios is only a missing file', async () => {
  const { stderr } = await sameview('check scenarios/a.chain');
  expect(stderr).toMatch(/no such file or folder\n$/);
});
