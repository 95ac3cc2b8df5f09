import { expect, test } from 'vitest';
import { sameview } from '../../app/cli/sameview.js';
import { slowTest } from '../../law.js';

const drawn = async (line: string, stdin = '') =>
  (await sameview(`draw ${line}`, { stdin })).stdout;

const WRONG = "'α_0^1 ~p0 α_1^1 ~p2 α_2^1' -n 4 -f 1";

slowTest.each([
  '-n 3 -f 1',
  '-n 3 -f 1 --strategy shortest',
  '-n 4 -f 2',
  '-n 4 -f 2 --levels',
  '-n 4 -f 2 --strip 1..9 --blank-executions 2',
  '-n 4 -f 2 --strip 1..2',
  '-n 4 -f 2 --strip 1..4 --ends',
  '-n 4 -f 2 --link 2',
  '-n 4 -f 2 --at 2',
  "'α^0 ≈ α^1 ≈ α^4' -n 4 -f 1",
  'examples/slides/two-crashes.chain --levels',
  WRONG,
])('%s can be drawn without words', async (line) => {
  const bare = `${line} --title '' --no-caption --no-legend --no-decisions --no-labels`;
  for (const format of ['tikz', 'beamer']) {
    const nodes = (await drawn(`${bare} --format ${format}`)).match(
      /(?<=^\\node.*\) |\\sameviewtext\([-\d.,]+\).)\{[^%\n]*/gm,
    )!;
    expect(nodes.join().match(/(?<![\\a-z])[a-z]{3,}/gi)).toBeNull();
  }
  expect(await drawn(bare)).not.toMatch(/[a-z]{3}/);
});

test.each(['-n 3 -f 1', '-n 4 -f 2'])(
  '%s keeps its labels with only the user’s words',
  async (line) => {
    const text = await drawn(`${line} --caption Beweis --no-legend --no-decisions`);
    expect(text.match(/[a-z]{3,}/gi)).toEqual(['Beweis']);
    expect(text).toMatch(/^p2 /m);
  },
);

test.each([
  ["'α_1^1 ~ α_2^1' -n 4 -f 1", '~p3'],
  ["'α_1^1 ~p0 α_2^1' -n 4 -f 1", '~p0'],
  ["'α_1^1 ~ α_2^1' -n 4 -f 1 --levels", '~p3'],
  ["'α_1^1 ~p0 α_2^1' -n 4 -f 1 --levels", '~p0'],
  ['-n 4 -f 1 --link 2', '~p3'],
  ['-n 4 -f 1 --link 1', '~p1'],
])('with --highlight p3, the sign of %s is %s', async (line, sign) => {
  expect(new Set((await drawn(`${line} --highlight p3`)).match(/[~≁]p\d/g))).toEqual(
    new Set([sign]),
  );
});

test('α|p is drawn with the view of p', async () => {
  const view = await drawn("'α_1^0|p1' -n 4 -f 2");
  expect(view).toContain('seen by p1');
  expect(view).toBe(await drawn('α_1^0 -n 4 -f 2 --highlight p1'));
});

test('a Byzantine proof has no view to highlight, even if a suffix asks for one', async () => {
  const { stdout: stdin } = await sameview('generate -n 3 -f 1 --failures byzantine');
  const { stdout, stderr } = await sameview("draw -- '-|p1'", { stdin });
  expect(stdout).toBe('');
  expect(stderr).toContain('--highlight does not apply to a Byzantine proof');
});

test('with --no-marks, only a note names the invalid link', async () => {
  const { stdout, stderr } = await sameview(`draw ${WRONG} --no-marks`);
  expect(stdout).toContain('~p2');
  expect(stdout).not.toMatch(/[≁≠]|invalid/);
  expect(stderr).toContain('link 2 is invalid');
});

test.each(['', '--levels'])(
  'a reversed proof is not called unfinished with "%s"',
  async (option) => {
    const { stdout, stderr } = await sameview(`draw '11 ~ 10 ~ 00' -n 2 -f 0 ${option}`);
    expect(stdout).toContain('contradiction');
    expect(stdout + stderr).not.toMatch(/unfinished|reaches a contradiction, but/);
  },
);

test('a chain that goes on after its contradiction is not called unfinished', async () => {
  const { stderr } = await sameview(`draw '11 ~ 10 ~ 00 ~ 01' -n 2 -f 0`);
  expect(stderr).toContain('reaches a contradiction');
});

test('a crash that loses a message is not said to happen after sending', async () => {
  expect(await drawn("'101 p2@1 ~ 101 p1@1:p0' -n 3 -f 1 --width 300")).toMatch(/p1 crashes;/);
});

test('--outline works at any size, and for a file', async () => {
  const stdin = (await sameview('generate -n 3 -f 1')).stdout;
  for (const line of ['-n 3 -f 1', '-'])
    expect(await drawn(`${line} --outline`, stdin)).toMatch(/^\S.* 15 links\n├─ \S/);
});

slowTest('a statement counts the crashes inside its ≈', async () => {
  const text = await drawn('examples/slides/two-crashes.chain --levels --width 300');
  expect(text.match(/(?<=\(uses )\d/g)?.join('')).toBe('2122222');
});

test('a blank witness is not named by its statement', async () => {
  const stdin = 'n=3 f=1\nα_j^0 ~ α_{j+1}^0\nα_2^0 ~p2 β_2^0\n';
  expect(await drawn('- --levels', stdin)).toMatch(/~p2 β/);
  expect(await drawn('- --levels --blank-witnesses', stdin)).not.toMatch(/~p\d/);
});
