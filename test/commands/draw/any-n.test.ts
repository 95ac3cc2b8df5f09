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

  test.each(['-n any', '--failures crash', '--validity weak', '--values 2'])(
    '-f any means the same with %s',
    async (option) => expect(await drawn(`-f any ${option}`)).toBe(await drawn('-f any')),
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
  const NEEDING_NUMBERS = [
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
    '--outline',
    '--ends',
    '--at 1',
    '--validity commit',
    '--deadline 1',
    '-o proof.mmd',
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
  ];

  async function refusal(options: string): Promise<string> {
    const { exit, stdout, stderr } = await sameview(`draw ${options}`);
    expect({ exit, stdout }).toEqual({ exit: 2, stdout: '' });
    return stderr;
  }

  test.each([...NEEDING_NUMBERS, '-f 2', '-f 0', "'alpha^i|p1'"])(
    '-n any with %s is a usage error that says so',
    async (option) => {
      expect(await refusal(`-n any ${option}`)).toContain('needs a number of processes');
    },
  );

  test.each(NEEDING_NUMBERS.filter((option) => option.startsWith('-')))(
    'a family without -n also refuses %s',
    async (option) => {
      expect(await refusal(`alpha^i ${option}`)).toContain('needs a number of processes');
    },
  );

  test.each([...NEEDING_NUMBERS, '-n 4', '-r 1', 'alpha^i'])(
    '-f any with %s is a usage error that does not speak of one crash',
    async (option) => {
      const stderr = await refusal(`-f any ${option}`);
      expect(stderr).toContain('-f any');
      expect(stderr).not.toMatch(/one crash|number of processes/);
    },
  );

  test.each(['-n any', '-n 4', ''])(
    'for two names with variables and "%s", the hint leads to the general link',
    async (size) => {
      const stderr = await refusal(`alpha_j^i 'alpha_{j+1}^i' ${size}`);
      const [, options] = /"sameview\s+draw\s([^"]*)"/.exec(stderr)!;
      const slides = await drawn(options!.replace(/\s+/g, ' '));
      expect(frameTitles(slides)).toHaveLength(1);
      expect(slides).toContain('$\\alpha_{j+1}^{i}$');
    },
  );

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

  test('with --title, the frame’s title has both, as some themes show no subtitle', async () => {
    const slides = await drawn('alpha^i --format beamer --title Mine');
    expect(frameTitles(slides)).toEqual(['Mine -- The executions $\\alpha^{i}$']);
  });

  slowTest('-f any --no-text has no words in any frame', async () => {
    const slides = await drawn('-f any --no-text --format beamer');
    const texts = Array.from(
      slides.matchAll(/^\\sameviewtext.*?\}(\{.*\})%/gm),
      ([, text]) => text!,
    );
    expect(texts).toContain('{$L_{j}$}');
    expect(texts.filter((text) => /[a-z]{2}/.test(text.replace(/\\\w+/g, '')))).toEqual([]);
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

describe('--frames', () => {
  const framesOf = (slides: string) => slides.match(/\\begin\{frame\}.*?\\end\{frame\}/gs)!;

  slowTest.each(['-n any', '-f any'])('keeps those frames of %s unchanged', async (size) => {
    const all = framesOf(await drawn(`${size} --format beamer`));
    const part = framesOf(await drawn(`${size} --format beamer --frames 9,2..3 --frames 3`));
    expect(part).toEqual([all[1], all[2], all[8]]);
  });

  test.each([
    ['-f any --format beamer --frames 0', 'count from 1'],
    ['-f any --format beamer --frames 3..2', 'is not a frame or a range'],
    ['-f any --format beamer --frames 1,,2', 'is not a frame or a range'],
    ['-f any --format beamer --frames 12..14', 'the frames 1..13'],
    ['-n any --format beamer --frames 12', 'the frames 1..11'],
    ['-f any --frames 1', 'applies only to the slides'],
    ['alpha^i -n any --format beamer --frames 1', 'applies only to the slides'],
    ['-n 4 -f 1 --format beamer --frames 1', 'applies only to the slides'],
  ])('draw %s is a usage error', async (options, words) => {
    const { exit, stderr } = await sameview(`draw ${options}`);
    expect(exit).toBe(2);
    expect(stderr).toContain(words);
  });
});
