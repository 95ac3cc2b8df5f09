import { expect, test } from 'vitest';
import { draw, generate } from '../../../src/index.js';
import { sameview } from '../../app/cli/sameview.js';

const DETOUR = 'draw -n 4 -f 2 --detour';
const FORMATS = ['text', 'ascii', 'svg', 'tikz', 'beamer', 'mermaid'];
const CONDITION = 'a detour needs crash failures and 2 ≤ rounds ≤ min(f, n−2)';

test('the text has a row for each step of the detour, and says why it is needed', async () => {
  const { stdout, stderr } = await sameview(DETOUR);
  expect(stderr).toBe('');
  expect(stdout.match(/^\d\. .*/gm)).toEqual([
    '1. silence p3 in round 2',
    '2. lose p0→p3 (p3 cannot tell anyone)',
    '3. restore p3',
  ]);
  expect(stdout).toContain('A ≁ F (no link: p3 notices, and tells everyone in round 2)');
  expect(await draw(generate({ n: 4, f: 2 }), { detour: true })).toBe(stdout);
});

test.each(FORMATS)('the format %s numbers and names the processes as asked', async (format) => {
  const { stdout: numbered } = await sameview(`${DETOUR} --format ${format} --first 1`);
  const { stdout: shifted } = await sameview(`${DETOUR} --format ${format} --first-process 1`);
  expect(numbered).toBe(shifted);

  const names = '--process-names Ada,Bob,Cyd,Dee';
  const { stdout: named } = await sameview(`${DETOUR} --format ${format} ${names}`);
  expect(named).toMatch(/Dee notices|full information, Dee/);
});

test.each([
  ['-n 4 -f 1', `${CONDITION}, but this model has n=4, f=1 and 1 round`],
  ['-n 3 -f 2', `${CONDITION}, but this model has n=3, f=2 and 2 rounds`],
  ['-n 5 -f 2 -r 3', `${CONDITION}, but this model has n=5, f=2 and 3 rounds`],
  ['-n 5 -f 2 -r 1', `${CONDITION}, but this model has n=5, f=2 and 1 round`],
  ['-n 4 -f 2 --failures message-loss', CONDITION],
  ['-n 7 -f 2 -r 2 --failures byzantine', CONDITION],
  ['-n 4 -f 2 --strategy short', 'remove --strategy'],
  ['-n 4 -f 2 --problem broadcast', 'remove the options for the problem'],
  ['-n 4', 'requires -f'],
  ['-n 4 -f 2 0000', 'takes no other input'],
  ['-n 4 -f 2 --strip 0..3', '--strip'],
  ['-n 4 -f 2 --blank-executions G', 'the figure has no execution G'],
])('--detour %s is rejected', async (options, reason) => {
  const { exit, stdout, stderr } = await sameview(`draw --detour ${options}`);
  expect({ exit, stdout }).toEqual({ exit: 2, stdout: '' });
  expect(stderr).toContain(reason);
});

test.each(FORMATS)('in the format %s, a question leaves out what answers it', async (format) => {
  const asked = async (blanks: string) =>
    (await sameview(`${DETOUR} --format ${format} ${blanks}`)).stdout;
  expect(await asked('')).toMatch(/notices|full information/);

  const argument = /notices|full information|cannot tell|second crash/;
  expect(await asked('--blank-witnesses')).not.toMatch(argument);
  const withBlankFrames = await asked('--blank-executions B..E');
  expect(withBlankFrames).not.toMatch(argument);
  expect(withBlankFrames).not.toMatch(/silence|restore/);
});

test('--blank-executions takes the letters of the frames', async () => {
  const blanksOf = async (options: string) => {
    const { stdout } = await sameview(`draw -f 2 --detour --format svg ${options}`);
    return [...new Set(stdout.match(/(?<=execution )[A-H](?=, which is left blank)/g))].join('');
  };
  expect(await blanksOf('--blank-executions B,E')).toBe('BE');
  expect(await blanksOf('--blank-executions C..F -n 5')).toBe('CDEF');
  expect(await blanksOf('--blank-executions B..C -n 6')).toBe('BC');
});

test.each([4, 5, 6])('with n=%i, the slides are one Beamer frame', async (n) => {
  const { stdout } = await sameview(`draw -n ${n} -f 2 --detour --format beamer`);
  expect(stdout.match(/\\frametitle.*/g)).toEqual([
    '\\frametitle{Losing a message in round 1 takes a second crash}',
  ]);
});

test.each(['010 --strategy short', "'010 p0@1' '110 p0@1' --strategy shortest"])(
  'draw %s does not ignore the strategy in silence',
  async (line) => {
    const { exit, stderr } = await sameview(`draw ${line}`);
    expect(exit).toBe(2);
    expect(stderr).toContain('--strategy');
  },
);
