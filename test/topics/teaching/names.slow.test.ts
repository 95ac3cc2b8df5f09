import { describe, expect, test } from 'vitest';
import { EXERCISE_NAMES } from '../../../src/topics/teaching/exercise-types.js';
import { LANGUAGES } from '../../../src/topics/teaching/texts/languages.js';
import { rotated } from '../../law.js';
import { graded } from './graded.js';

const ALL = `-n 3 --exercises ${EXERCISE_NAMES}`;
const CUSTOM = '--process-names Ann,Ben,Cy,Di,Ed --value-names retreat,attack';

async function printed(options: string): Promise<string> {
  const { stdout, stderr, exit } = await graded({}, `worksheet --seed 7 --edition 2 ${options}`);
  expect(exit, stderr).toBe(0);
  expect(stderr).not.toContain('no effect');
  return stdout;
}

/** The text of HTML or Moodle XML, including that of its diagrams. */
function wordsIn(markup: string): string {
  return markup
    .replace(/(?<=encoding="base64">)[^<]*/g, (it) => Buffer.from(it, 'base64').toString())
    .replace(/<style.*?<\/style>|<\/?(?:i|sub|tspan)\b[^>]*>/gs, '')
    .replace(/<[^<>]*>/g, ' ');
}

describe.each(Object.keys(LANGUAGES))('every exercise in the language %s', (language) => {
  const sheet = `${ALL} --language ${language}`;
  const numberings = ['--first 1', '--first-process 1', '--first 1 --first-process 0', ''];

  test.each(
    numberings.flatMap((numbering, i) =>
      rotated(['', CUSTOM], i + Object.keys(LANGUAGES).indexOf(language)).map(
        (names) => [numbering, names] as const,
      ),
    ),
  )('earns all points when solved and none when blank: %s %s', async (numbering, names) => {
    const write = `${sheet} ${numbering} ${names} --format form`;
    const files = {
      'in/ada/all.txt': await printed(`${write} --solution`),
      'in/bob/all.txt': await printed(write),
    };
    // With custom names, --first-process does not affect the forms.
    const inForms = names ? numbering.replace(/--first-process ./, '') : numbering;
    const { totals, stdout, stderr } = await graded(
      files,
      `grade 7 in --edition 2 ${sheet} ${inForms}`,
    );
    expect(totals, stdout).toEqual([EXERCISE_NAMES.length, 0]);
    expect(stderr).not.toContain('no effect');
  });

  test.each(['html --solution', 'html --difficulty easy', 'moodle --variants 2'])(
    'uses only the chosen names in %s',
    async (format) => {
      const write = (names: string) => printed(`${sheet} --format ${format} ${names}`);
      const numbers = (text: string) =>
        wordsIn(text)
          .match(/(?<=\bp)\d\b/g)!
          .map(Number);
      expect(numbers(await write('--first 1'))).toEqual(numbers(await write('')).map((p) => p + 1));
      const typed = /<(code|pre|responsetemplate)\b.*?<\/\1>|p\d\.\d/gs;
      const words = wordsIn((await write(CUSTOM)).replace(typed, ''));
      const defaults = /.{0,30}(?:\bp\d\b|(?:input|Eingabe|decide|decision is|wird) [01]\b)/g;
      expect(words.match(defaults)).toBeNull();
    },
  );

  test('gets feedback that counts from p1 with --first 1', async () => {
    const numbers = async (first: number) => {
      const options = `${sheet} --first ${first}`;
      const solution = await printed(`${options} --format form --solution`);
      const wrong = solution
        .replace(/~p\d/g, `~p${first}`)
        .replace(/(?<=^\d+[a-z]: )[^#]*/gm, '? ');
      const files = { 'in/ada/all.txt': solution, 'in/bob/all.txt': wrong };
      const { written, text } = await graded(
        files,
        `grade 7 in --edition 2 ${options} --hints all --feedback out`,
      );
      return Object.keys(written)
        .map(text)
        .join()
        .match(/(?<=\bp)\d\b/g)!
        .map(Number);
    };
    expect(await numbers(1)).toEqual((await numbers(0)).map((p) => p + 1));
  });
});

test.each([0, 1])(
  'grade --first 1 assumes only p0 for a form that counts from p%i',
  async (first) => {
    const sheet = '-n 4 --exercises view';
    const form = await printed(`${sheet} --first ${first} --format form --solution`);
    const files = {
      'in/ada/answer1.txt': form,
      'in/bob/answer1.txt': form.replace(/1 code.*/, ''),
    };
    const line = `grade 7 in --edition 2 ${sheet} --first 1`;
    expect((await graded(files, line)).totals).toEqual([1, first === 0 ? 1 : null]);
    expect((await graded(files, `${line} --first-process ${first}`)).totals).toEqual([1, 1]);
  },
);

test.each(['', '-n 4 -f 2'])('new chain --first 1 %s counts from p1', async (model) => {
  const { stdout } = await graded({}, `new chain --first 1 ${model}`);
  expect(stdout).toContain('first=1');
  expect(stdout).not.toContain('p0');
  expect((await graded({ 'a.chain': stdout }, 'check a.chain --claim similar')).exit).toBe(0);
});
