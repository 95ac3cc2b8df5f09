import fc from 'fast-check';
import { expect, test } from 'vitest';
import { sameview } from '../../app/cli/sameview.js';
import { sharedFolder, writerIn } from '../../folder.js';
import { draws, slowLaw, slowTest } from '../../law.js';

const write = writerIn(sharedFolder());

async function drawn(line: string): Promise<string> {
  const { stdout, stderr } = await sameview(`draw ${line}`);
  expect(stdout, stderr).not.toBe('');
  return stdout;
}

/** The letters of a figure's words, without markup and without the places at which lines break. */
function lettersOf(figure: string, format: string): string {
  const isTex = format === 'tikz' || format === 'beamer';
  const texts = figure.matchAll(/(?:\) |\})\{(.*)\}(?:;|% sv .*)$/gm);
  const words = isTex ? Array.from(texts, ([, text]) => text).join('') : figure;
  return words.replace(/<\/?[a-z][^>]*>|\\textbf/g, '').replace(/[^a-zA-Z]/g, '');
}

/** Each kind of figure that takes blanks. The execution with index 5 is drawn in all of them. */
const figures = fc.oneof(
  fc.integer({ min: 5, max: 18 }).map((last) => `-n 4 -f 2 --strip 0..${last}`),
  fc.constantFrom('-n 3 -f 1', '-n 4 -f 2', '-n 3 -f 1 --levels'),
);
const formats = fc.constantFrom('text', 'ascii', 'svg', 'tikz', 'beamer', 'mermaid');
const blanks = fc.subarray(['--blank-executions 5', '--blank-witnesses'], { minLength: 1 });

slowLaw([figures, blanks, formats], { numRuns: draws(120) })(
  'a figure states the task for each kind of blank that it has, and for no other',
  async (figure, options, format) => {
    const letters = lettersOf(
      await drawn(`${figure} ${options.join(' ')} --format ${format}`),
      format,
    );
    expect(letters.includes('themessagesandanyfailure')).toBe(
      options.includes('--blank-executions 5'),
    );
    expect(/name(a|one)witness/.test(letters)).toBe(options.includes('--blank-witnesses'));
  },
);

test('a pair with a blank asks whether it is similar, unless it has no caption', async () => {
  const pair = '-n 3 -f 1 --link 1 --blank-witnesses';
  expect(await drawn(pair)).toContain('whether the two executions are similar');
  expect(await drawn(`${pair} --no-caption`)).not.toContain('similar');
});

const exercises = fc.oneof(
  blanks.map((options) => options.join(' ')),
  fc.constantFrom('--no-marks --theme mono', '--blank-witnesses --solution'),
);

slowLaw([figures, exercises], { numRuns: draws(80) })(
  'every line of an exercise is black',
  async (figure, options) => {
    const svg = await drawn(`${figure} ${options} --format svg`);
    expect(new Set(svg.match(/(?<= stroke=")#\w+/g))).toEqual(new Set(['#000000']));
  },
);

slowLaw([fc.integer({ min: 9, max: 18 }), fc.integer({ min: 1, max: 8 }), formats], {
  numRuns: draws(80),
})('a key admits other executions for a blank that has only a number', async (last, at, format) => {
  const question = `-n 4 -f 2 --strip 0..${last} --blank-executions ${at} --format ${format}`;
  expect(lettersOf(await drawn(`${question} --solution`), format)).toContain('isalsoright');
  expect(lettersOf(await drawn(question), format)).not.toContain('isalsoright');
});

test('a key admits other executions for a label, but not for a defined name', async () => {
  const lines = ['n=3 f=1', 'A := 000 p0@1-p2', '000', '~ A', '~ 000 p0@1 # mine', '~ 100 p0@1'];
  const file = write('named.chain', `sameview/chain 1\n${lines.join('\n')}\n`);
  const keyFor = (list: string) => drawn(`'${file}' --blank-executions ${list} --solution`);

  expect(await keyFor('1')).not.toContain('also right');
  expect(await keyFor('1,2')).toContain('For mine, another execution');
  expect(await drawn('-n 3 -f 1 --blank-executions 2 --solution')).not.toContain('also right');
});

test.each([
  ['-n 4 -f 2 --strip 5..7 --blank-executions 6', true],
  ['-n 4 -f 2 --strip 5..7 --blank-executions 7', true],
  ["'000 p0@1-p2' '000 p0@1' '100 p0@1' '100 p0@1-p2' --blank-executions 1,2", true],
  ["000 '000 p0@1-p2' '000 p0@1' --blank-executions 1", false],
  ["000 000 '000 p0@1-p2' --blank-executions 1", false],
  ['-n 4 -f 1 --strip 0..2 --blank-executions 1', false],
])('the task and the key rule out a copy only if it could be right: %s', async (line, isSaid) => {
  for (const format of ['text', 'svg'] as const) {
    for (const solution of ['', '--solution']) {
      const letters = lettersOf(await drawn(`${line} ${solution} --format ${format}`), format);
      expect(letters.includes('neighbouringexecutiondoesnotcount')).toBe(isSaid);
    }
  }
});

/** The overlays of a deck with the aspect ratio 4:3. */
async function slidesOf(line: string): Promise<readonly string[]> {
  const deck = await drawn(`${line} --format beamer --width 307pt`);
  return deck.split('\\only<').slice(1);
}

slowTest.each(['-n 4 -f 2', '-n 4 -f 2 --failures send-omission'])(
  'the deck for %s says what a box is before its first step',
  async (line) => {
    const slides = await slidesOf(line);
    const firstStep = slides.findIndex((slide) => slide.includes('Step 1'));
    expect(slides.slice(0, firstStep).join()).toMatch(/\bbox\b.*% sv caption/);
  },
);

slowTest.each([3, 4])('the deck for one crash and n=%i shows the whole chain', async (n) => {
  const slides = await slidesOf(`-n ${n} -f 1`);
  const parts = slides.slice(-n - 1, -1).map((slide) => /whole chain \((\d)/.exec(slide)?.[1]);

  expect(parts).toEqual(Array.from({ length: n }, (_, i) => `${i + 1}`));
  expect(slides.at(-1)).toContain('The contradiction');
});
