import fc from 'fast-check';
import { zipSync } from 'fflate';
import { expect, test } from 'vitest';
import { draws, slowLaw, slowTest } from '../../law.js';
import { knownSpelling, type Spelling, spelled, unknownSpelling } from '../../spellings.js';
import { type FileTree, graded, HEAD, ONE, TWO, WRONG } from './graded.js';

const FORM = ONE.replace(/~p\d/g, '~p?');
/** The first answer, in a notation that makes it look more like an attempt at the second. */
const GARBLED = `${HEAD}**100 p0@1**\n~p2 100\n\np0@1-p2\nthen ~p1 100\n**~p0 100 p1@1-p2**\n`;
const bare = (chain: string): string => chain.replace(HEAD, '');

/** Ways to submit two answers. */
const anyPacking = fc.constantFrom<(one: string, two: string) => FileTree>(
  (one, two) => ({ 'in/ada/answer1.chain': one, 'in/ada/answer2.chain': two }),
  (one, two) => ({ 'in/ada/answer1.txt': bare(one), 'in/ada/answer2.txt': bare(two) }),
  (one, two) => ({ 'in/ada/answers.txt': `# answer1\n${one}\n# answer2\n${two}` }),
  (one, two) => ({ 'in/ada/answers.txt': `Hello!\n${two}\n${one}Bye\n` }),
  (one, two) => ({ 'in/ada/all.md': `Exercise 1:\n${bare(one)}Exercise 2:\n${bare(two)}` }),
  (one, two) => ({ 'in/ada/all.md': `${bare(one)}\n${bare(two)}` }),
);

slowLaw([knownSpelling, anyPacking], { numRuns: draws(80) })(
  'in any supported notation, a correct answer earns its points and a wrong one gets 0',
  async (spelling, pack) => {
    const two = spelled(TWO, spelling);
    const [right, wrong] = [ONE, WRONG].map((it) => pack(spelled(it, spelling), two));
    expect((await graded(right!)).points, JSON.stringify(right)).toEqual({ ada: [1, 1] });
    expect((await graded(wrong!)).points, JSON.stringify(wrong)).toEqual({ ada: [0, 1] });
  },
);

const plain: Spelling = (line) => line;
const anySpellings = fc.array(fc.oneof(fc.constant(plain), knownSpelling, unknownSpelling), {
  minLength: 1,
  maxLength: 4,
});

slowLaw([anySpellings, anySpellings, anyPacking], { numRuns: draws(200) })(
  'a correct answer never gets 0, even in an unsupported notation',
  async (first, second, pack) => {
    const files = pack(spelled(ONE, ...first), spelled(TWO, ...second));
    const points = (await graded(files)).points['ada'];
    expect(points, JSON.stringify(files)).toHaveLength(2);
    expect(points, JSON.stringify(files)).not.toContain(0);
  },
);

slowTest('answers with unreadable lines need review, and are not listed as identical', async () => {
  const text = `${TWO}\n${ONE.replaceAll('~', 'then ~')}`;
  const { points, stdout } = await graded({ 'in/ada/all.txt': text, 'in/bob/all.txt': text });
  expect(points).toEqual({ ada: [null, 1], bob: [null, 1] });
  expect(stdout).toMatch(/Needs review:\n.*"then ~p2 .*" could not be read/);
  expect(stdout).not.toContain('Identical wrong answers');
});

test('wrong answers with the same links count as identical, in any notation', async () => {
  const latex = (text: string): string => text.replace(/~p(\d)/g, '\\sim_{p_$1}');
  const { stdout } = await graded({
    'in/ada/answer1.chain': latex(WRONG),
    'in/bob/answer1.chain': latex(WRONG.replace('~p0', '~p1')),
    'in/cy/answer1.chain': WRONG.replaceAll(' p', '\np'),
  });
  expect(stdout).toMatch(/Identical wrong answers:\n +answer1 +ada and cy\n/);
});

test.each<[string, FileTree, (number | null)[]]>([
  ['a wrong chain with greetings', { 'all.txt': `Ada, 2021001\n${WRONG}${TWO}Thanks!\n` }, [0, 1]],
  [
    'a chain in which all but one line are numbered with #',
    { 'answer1.chain': ONE, 'answer2.txt': '#0 000\n~p1 000 p0@1-p2\n#2 ~p2 000 p0@1\n' },
    [1, null],
  ],
  ['notes on another exercise', { 'all.txt': `${WRONG}Exercise 2:\nmaybe p1?\n` }, [0, null]],
  [
    'a correction further down',
    { 'all.txt': `Exercise 1:\n${WRONG}Exercise 2:\n${TWO}In exercise 1, I meant p2.\n` },
    [null, 1],
  ],
  ['words below the form', { 'all.txt': `${TWO}${FORM}two, one and zero\n` }, [null, 1]],
  ['a link without its sign', { 'all.txt': ONE.replace('~p2 ', '') }, [null, null]],
  ['both chains under one name', { 'answer1.chain': ONE + TWO }, [null, null]],
  ['the chain above the form', { 'answer1.chain': bare(ONE) + FORM }, [null, null]],
  ['a witness next to the ?', { 'answer1.chain': FORM.replace(/\?.*/g, '$& # p2') }, [null, 0]],
  ['a garbled chain below another', { 'all.txt': `${TWO}\n${GARBLED}` }, [null, null]],
  ['a garbled chain in a file of its own', { 'answer2.chain': TWO, 'a.txt': GARBLED }, [null, 1]],
  ['one chain twice, and no other', { 'answer2.chain': TWO, 'a.txt': TWO }, [0, 1]],
  ['the form and a text', { 'answer1.chain': FORM, 'mine.txt': 'p2, p1, p0' }, [null, null]],
])('a submission with %s needs manual review where it is ambiguous', async (_, files, ada) => {
  const paths = Object.entries(files).map(([name, text]) => [`in/ada/${name}`, text]);
  expect((await graded(Object.fromEntries(paths))).points).toEqual({ ada });
});

test('a short answer that wraps onto the next line needs manual review', async () => {
  const sheet = '-n 4 -f 1 --exercises view --difficulty easy';
  const { stdout } = await graded(
    {},
    `worksheet --seed 7 --edition 2 ${sheet} --solution --format form`,
  );
  const form = stdout.replace(/ *#.*/g, '');
  const files = { 'in/ada/answer1.txt': form.replace(', ', ',\n'), 'in/bob/answer1.txt': form };
  expect((await graded(files, `grade 7 in --edition 2 ${sheet}`)).points).toEqual({
    ada: [null],
    bob: [1],
  });
});

test.each([
  ['answer1.chain', [null, 0]],
  ['final.txt', [null, null]],
])('a zip entry %s with a flipped bit is not graded', async (name, ada) => {
  const files = { 'ada/answer1.chain': WRONG, [`ada/${name}`]: ONE, 'bob/answer1.chain': ONE };
  const entries = Object.entries(files).map(([path, text]) => [path, Buffer.from(text)]);
  const archive = Buffer.from(zipSync(Object.fromEntries(entries), { level: 0 }));
  archive[archive.indexOf(ONE) + ONE.indexOf('~p2') + 2]! ^= 1;
  expect((await graded({ in: archive })).points).toEqual({ ada, bob: [1, 0] });
});

const MANY_ANSWERS = Array.from({ length: 99 }, (_, i) => `${i + 1}a: yes\n`).join('');

slowTest.each([
  ['16 MiB of text', 5, 'x'.repeat(4_000_000)],
  ['16 MiB of text', 3, MANY_ANSWERS + 'x'.repeat(60_000)],
  ['1,000 files', 1000, 'x'],
])('a submission of more than %s needs review (%i extra files)', async (limit, length, text) => {
  const files = Object.fromEntries(Array.from({ length }, (_, i) => [`in/ada/${i}.txt`, text]));
  const answers = { 'in/ada/answer1.chain': ONE, 'in/bob/answer1.chain': ONE };
  const { points, stdout } = await graded({ ...files, ...answers });
  expect(points).toEqual({ ada: [null, null], bob: [1, 0] });
  expect(stdout).toContain(`it has more than ${limit}`);
});
