import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { sameview } from '../../app/cli/sameview.js';
import { emptyFolder, writerIn } from '../../folder.js';

const folder = emptyFolder();
const write = writerIn(folder);

const PROOF = (await sameview('generate -n 3 -f 1')).stdout;
const FAULTY_TEXTS = [
  PROOF.replaceAll('~p1', '~p2'),
  'sameview/chain 1\nn=3 f=1\n000\n',
  'sameview/chain 1\nn=4 f=1\nα^0 ≈ α^n\n',
  'sameview/chain 1\nn=3 f=1\nwhat?\n',
  '',
];

const ASSIGNMENT = JSON.stringify({
  format: 'sameview/assignment',
  version: 1,
  title: 'Homework',
  parts: [
    { name: 'first', points: 1, model: { n: 3, f: 1, rounds: 1 }, claim: 'bound' },
    { name: 'second', points: 1, model: { n: 3, f: 2, rounds: 1 }, claim: 'bound' },
  ],
});

/** Returns the class and the name of each test, and its time. */
async function testsOf(...words: string[]) {
  const { stdout } = await sameview([...words, '--reporter', 'junit']);
  const cases = [...stdout.matchAll(/<testcase (.*) time="([\d.]+)">/g)];
  return { names: cases.map(([, name]) => name), times: cases.map(([, , time]) => Number(time)) };
}

test.each(['verify', 'verify -n 3 -f 1', 'check -n 3 -f 1', 'check --all', 'check -n 3..4'])(
  'a test of "%s" has the same name whatever is wrong with its file',
  async (line) => {
    const words = [...line.split(' '), write('a.chain', PROOF)];
    const { names } = await testsOf(...words);
    expect(names).not.toEqual([]);

    for (const text of FAULTY_TEXTS) {
      write('a.chain', text);
      expect((await testsOf(...words)).names).toEqual(names);
    }
  },
);

test.each([
  ['check', PROOF],
  ['recover line', 'sameview/run 1\np0: [] a!\np1: a? []\n'],
])('a test of "%s" keeps its name if its file is missing', async (command, text) => {
  const path = write('input', text);
  const { names } = await testsOf(...command.split(' '), path);
  rmSync(path);
  expect((await testsOf(...command.split(' '), path)).names).toEqual(names);
});

test('a test of "grade" keeps its name once its answer has been handed in', async () => {
  const words = ['grade', write('homework.json', ASSIGNMENT), join(folder, 'class')];
  write('class/ann/first.chain', PROOF);
  write('class/bob/first.chain', PROOF);
  const { names } = await testsOf(...words);
  expect(names).toHaveLength(4);

  // Like `check`, it reads this file for the one round of the whole bound.
  const proof = (await sameview('generate -n 3 -f 2 -r 1')).stdout.replace(' rounds=1', '');
  write('class/ann/second.chain', proof);
  write('class/bob/second.chain', proof);
  expect((await testsOf(...words)).names).toEqual(names);
  expect((await sameview(words)).exit).toBe(0);
});

test.each(['check', 'verify'])('%s measures the time of each file', async (command) => {
  const long = write('long.chain', (await sameview('generate -n 6 -f 3')).stdout);
  const start = Date.now();
  const { times } = await testsOf(command, long, write('short.chain', PROOF));

  expect(times).toHaveLength(2);
  expect(times[0]).toBeGreaterThan(0);
  expect(Math.max(...times)).toBeLessThanOrEqual((Date.now() - start) / 1000);
});
