import { describe, expect, onTestFinished, test } from 'vitest';
import { draw } from '../../../src/app/library/draw.js';
import { sameview } from '../../app/cli/sameview.js';
import { emptyFolder, ROOT, writerIn } from '../../folder.js';
import { slowTest } from '../../law.js';

const folder = emptyFolder();

const CHAIN = 'sameview/chain 1\nn=3 f=1\n000\n~p1 000 p0@1-p2\n';

async function drawn(options: string): Promise<string> {
  const { exit, stdout, stderr } = await sameview(`draw ${options}`);
  expect({ exit, stderr }).toEqual({ exit: 0, stderr: '' });
  return stdout;
}

function frameTitles(slides: string): string[] {
  return Array.from(slides.matchAll(/^\\frametitle\{(.*)\}$/gm), ([, title]) => title!);
}

describe('which figure is drawn', () => {
  test.each(['-f 1', '-r 1', '--failures crash', '--problem consensus', '--strategy textbook'])(
    '-n any means the same with %s',
    async (option) => expect(await drawn(`-n any ${option}`)).toBe(await drawn('-n any')),
  );

  test.each(['alpha^i', 'alpha_j^i', 'β^i_j'])('%s needs no -n', async (family) => {
    const figure = await drawn(family);
    expect(figure).toContain('p_{n-1}');
    expect(await drawn(`${family} -n any -f 1`)).toBe(figure);
    expect(await draw(family, { n: 'any' })).toBe(figure);
  });

  test.each(['', 'alpha^i'])('"%s" with only -f 1 is still drawn for n=3', async (operand) => {
    expect(await drawn(`${operand} -f 1`)).toBe(await drawn(`${operand} -n 3 -f 1`));
  });

  test('a file with the name of a family is drawn, unless -n any is given', async () => {
    writerIn(folder)('alpha^i', CHAIN);
    process.chdir(folder);
    onTestFinished(() => process.chdir(ROOT));

    expect((await sameview('draw alpha^i')).stdout).toMatch(/^p2 /m);
    expect((await sameview('draw alpha^i -n any')).stdout).toMatch(/^p_\{n-1\} /m);
  });

  test('a proof that is redirected to standard input is not skipped', async () => {
    const world = { stdin: CHAIN, peekStdin: () => [Buffer.from(CHAIN)] };
    expect((await sameview('draw -n any', world)).stderr).toContain('needs a number of processes');
  });
});

describe('what needs a number', () => {
  test.each([
    '-f 2',
    '-f 0',
    '-r 2',
    '--values 3',
    '--failures send-omission',
    '--failures byzantine',
    '--problem broadcast',
    '--uniform',
    '--strategy short',
    '--strip 0..3',
    '--link 1',
    '--detour',
    '--levels',
    '--animate --format svg',
    '--blank',
    '--blank-witnesses',
    '--blank-executions 1',
    '--highlight p1',
    '--process-names a,b,c',
    '--format mermaid',
    'examples/slides/general.chain',
    'alpha_j^1',
    '0110',
    'alpha^i alpha_j^i',
  ])('-n any with %s is a usage error that says so', async (option) => {
    const { exit, stdout, stderr } = await sameview(`draw -n any ${option}`);
    expect({ exit, stdout }).toEqual({ exit: 2, stdout: '' });
    expect(stderr).toContain('needs a number of processes');
  });

  test('with a number for -n, the hint for two variables offers -n any', async () => {
    expect((await sameview('draw alpha_j^i -n 4')).stderr).toContain('-n any');
    expect((await sameview('draw alpha_k^1 -n 4')).stderr).not.toContain('-n any');
  });

  test.each([
    ['check', 'a range such as -n 3..8'],
    ['verify', 'a range such as -n 3..8'],
    ['generate', 'a number such as -n 4'],
    ['refute floodset', 'a number such as -n 4'],
  ])('%s -n any suggests %s', async (command, hint) => {
    const { exit, stderr } = await sameview(`${command} -n any -f 1`);
    expect(exit).toBe(2);
    expect(stderr).toContain(hint);
  });
});

describe('the looks', () => {
  test('the proof is one TikZ picture', async () => {
    expect((await drawn('-n any --format tikz')).match(/\\begin\{tikzpicture\}/g)).toHaveLength(1);
  });

  slowTest('each step is a frame with its own title, and has no further overlay', async () => {
    const slides = await drawn('-n any --format beamer');
    expect(new Set(frameTitles(slides)).size).toBe(11);
    expect(slides.match(/\\begin\{frame\}/g)).toHaveLength(11);
    expect(slides).not.toContain('\\only<2');
  });

  test('with --title, the title of a step becomes its subtitle', async () => {
    const slides = await drawn('alpha^i --format beamer --title Mine');
    expect(slides).toContain('\\frametitle{Mine}');
    expect(slides).toContain('\\framesubtitle{The executions $\\alpha^{i}$}');
  });

  test.each([
    ['-n any', 'k = n−j−1 > i, j ≥ 1'],
    ['-n any --first-process 1', 'k = n−j > i+1, j ≥ 1'],
    ['alpha_j^i', '1 ≤ j ≤ n−1−i'],
  ])('%s --no-text has no words, but keeps %s', async (figure, condition) => {
    const text = await drawn(`${figure} --no-text`);
    expect(text).toContain(`\n${condition}\n`);
    expect(text).not.toMatch(/[a-z]{2}/);
  });

  test('the sentences follow the numbering and the names of the values', async () => {
    const text = await drawn('-n any --first 1 --value-names abort,commit --width 400');
    expect(text).toContain('the first i inputs are commit, and the rest are abort');
    expect(text).toContain('β_j^i is α_j^i with input commit for p_{i+1}');
    expect(text).toContain('α^n decides abort, but validity requires commit');
    expect(text).not.toMatch(/p_0|p_i’s|p_\{n-1\}/);
  });

  test('in text, a range has a line of dots, and a brace counts the lost messages', async () => {
    expect(await drawn('alpha_j^i')).toMatch(/^p_\{n-j\} .*ø─│┐.*\n +│: .*├j.*\np_\{n-1\} .*ø─│┘/m);
  });
});
