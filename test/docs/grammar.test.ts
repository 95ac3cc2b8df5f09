import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { ChainGrammar } from '../../src/proof/read/text.js';
import { textLine } from '../../src/support/input/lines.js';
import { Reading } from '../../src/support/input/reading.js';
import { sameview } from '../app/cli/sameview.js';
import { ROOT } from '../folder.js';
import { draws, law, slowTest } from '../law.js';
import { guessesIn } from '../proof/statements/guessed.js';
import { languageOf } from './ebnf.js';

const read = (path: string) => readFileSync(ROOT + path, 'utf8');
const filesIn = (folder: string, extension: string) =>
  readdirSync(ROOT + folder, { recursive: true, encoding: 'utf8' })
    .filter((it) => it.endsWith(extension))
    .map((it) => `${folder}/${it}`);

const [, grammar] = /```text\n(line .*?)```/s.exec(read('docs/statements.md'))!;
const ALPHABETS = {
  digit: '0123456789',
  variable: 'abcdeghijklmoqstuvwxyz',
  letter: 'ABCDEFGHIJKLMNOQRSTUVWXYZαβγδεζηθικλμνξπρστυφχψωΓΔΘΛΞΠΣΦΨΩ',
};
const line = languageOf(grammar!, 'line', ALPHABETS);

/** The syntax error in a line, apart from what its names and numbers mean. */
function syntaxErrorIn(text: string): string | undefined {
  const reader = new ChainGrammar({ n: 4, f: 1, rounds: 1 }, new Reading(), ({ definitions }) => ({
    definitions,
    count: 0,
    mayStandAlone: true,
    add: (terms) => ('kind' in terms ? terms : undefined),
    end: () => undefined,
  }));
  const { code, message } = Object(reader.line(textLine(text, 1)!)).diagnostic ?? {};
  return code?.startsWith('format.') && !message.includes('steps of one') ? message : undefined;
}

law([line.text], { numRuns: draws(1000) })('the reader takes every line of the grammar', (text) => {
  expect(syntaxErrorIn(text)).toBeUndefined();
});

const isLine = (text: string) => new RegExp(`^${line.source}$`).test(text);

test.each(['A ~', 'P_k := 00', 'A p_k@1..2 ~ A', 'A_{2k} ~ A', 'A ~ B for k <'])(
  'neither the grammar nor the reader takes %j',
  (text) => {
    expect([isLine(text), syntaxErrorIn(text)]).toEqual([false, expect.any(String)]);
  },
);

/** Left sides are checked after a line is parsed, so `syntaxErrorIn` does not see their errors. */
async function canDefine(left: string): Promise<boolean> {
  const stdin = `${left} := 0000\n0000 ~ 0000 p0@1-p3`;
  const { stdout, stderr } = await sameview('check - -n 4 -f 1', { stdin });
  return !(stdout + stderr).includes('format.syntax');
}

slowTest.each([
  ...['A', "γ''", 'A_j^i', 'A_{k,j}^m', 'A_{j,j}', 'A_0', 'A_{j,n-1}', 'A^{f+r-1}'].map(
    (left) => [left, true] as const,
  ),
  ...['A_{j+1}', 'A_{j+0}', 'A^{n-j}', 'A_{k,i+j}', 'A p0@1', '0000', '1^n'].map(
    (left) => [left, false] as const,
  ),
])('the grammar and the reader agree on whether %s can be defined', async (left, expected) => {
  expect([isLine(`${left} := 0000`), await canDefine(left)]).toEqual([expected, expected]);
});

for (const rule of ['head', 'name'])
  law([languageOf(grammar!, rule, ALPHABETS).text], { numRuns: draws(100) })(
    `the reader takes a ${rule} before := exactly if the grammar does`,
    async (left) => {
      expect(await canDefine(left)).toBe(isLine(`${left} := 0000`));
    },
  );

const PAGES = [
  'README.md',
  'docs/first-proof.md',
  'docs/general-proofs.md',
  'docs/notation.md',
  'docs/statements.md',
  'test/docs/transcripts/proof-forms.md',
];
const inPages = PAGES.flatMap((page) =>
  [...read(page).matchAll(/^```\w+ \S+\.chain\n(sameview.*?)```/gms)].map(([, text]) => text!),
);
const inFiles = ['examples', 'scenarios/slides'].flatMap((it) => filesIn(it, '.chain')).map(read);
const shown = [...new Set([...inPages, ...inFiles])];

test('the grammar has every statement that the manual and the examples show', () => {
  const lines = shown
    .flatMap((it) => it.replace(/ *#.*/g, '').split('\n'))
    .filter((it) => /^[^\s~≈=].* (?:~|≈|:=)/.test(it));
  expect(lines.length).toBeGreaterThan(20);
  expect(lines.filter((it) => !isLine(it))).toEqual([]);
});

slowTest('none of those files needs a guess', async () => {
  for (const text of shown) expect((await guessesIn(text)).guesses, text).toEqual([]);
});
