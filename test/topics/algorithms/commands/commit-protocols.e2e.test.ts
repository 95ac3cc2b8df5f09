import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { sameview } from '../../../app/cli/sameview.js';
import { ROOT, sharedFolder, writerIn } from '../../../folder.js';
import { tool } from '../../../tool.js';
import { searchInTestProcess } from '../isolation/in-test-process.js';
import { algorithmFile } from './algorithm-files.js';

searchInTestProcess();

const folder = sharedFolder();
const write = writerIn(folder);
const STARTER = readFileSync(`${ROOT}examples/two-phase-commit/commit.py`, 'utf8');

const refute = (file: string, options: string) =>
  sameview(['refute', file, ...`-n 3 -f 1 ${options}`.trim().split(' ')]);

const SAFETY = '--problem commit --property uniform --property validity';

test('the starter with two roles is safe, but blocks', async (context) => {
  tool('Python', context);
  const file = write('commit.py', STARTER);
  expect((await refute(file, SAFETY)).stdout).toMatch(/^proven.*Tested: function Process/s);
  expect((await refute(file, '--problem commit')).stdout).toMatch(/^refuted: commit violates term/);
});

test.for([
  [/^def Process.*\n.*\n/m, '', 'return (Coordinator if p == 0 else Participant)(p, n, f, value)'],
  ['class Participant:', 'class Participant:\n    always = {}', '"always" is set in the role'],
  ['Participant)(p', '(lambda *_: 7))(p', 'a process of type int has no method "send"'],
  ['def Process(p, n, f, vote)', 'def Process(p)', 'Process has the wrong parameters'],
] as const)('a mistake with roles is explained: %s', async ([from, to, message], context) => {
  tool('Python', context);
  const { exit, stderr } = await refute(write('wrong.py', STARTER.replace(from, to)), SAFETY);
  expect([exit, stderr]).toEqual([2, expect.stringContaining(message)]);
});

test.each([
  ['own === 1', '--problem commit', /^refuted.*p\d decides (abort|commit) and/s],
  ["own ? 'COMMIT' : 'Abort'", '--problem commit', /^refuted.*p\d decides (abort|commit) and/s],
  ['own === 1', '--property validity', /^proven/],
  ["own ? 'commit' : 'abort'", '--property validity', /algorithm\.decision/],
  ['1', SAFETY, /decides commit, although p\d votes no/],
  ['0', SAFETY, /decides abort, although every process votes yes/],
])('the decision %s is read as the problem requires: %s', async (decision, options, expected) => {
  const file = algorithmFile(folder, 'words', `decide: (own) => ${decision}`);
  const { stdout, stderr } = await refute(file, options);
  expect(stdout + stderr).toMatch(expected);
});
