import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { MarkupContent } from 'vscode-languageserver';
import { TextDocument } from 'vscode-languageserver-textdocument';
import { sameview } from '../../../src/app/cli/index.js';
import { hover } from '../../../src/app/language-server/hover.js';
import { completeWitness } from '../../../src/app/language-server/witness-edits.js';
import { choicesIn } from '../../../src/topics/teaching/grading/mark-form.js';
import { draws, slowLaw, slowTest } from '../../law.js';

const up = (text: string) => text.replace(/\bp(\d)/g, (_, digit) => `p${Number(digit) + 1}`);
const HEAD = 'sameview/chain 1\nn=3 f=1 rounds=1';
const p = fc.nat(2);
const link = fc
  .tuple(p, p, fc.constantFrom('-', ':'), p)
  .map(([witness, faulty, sign, peer]) => `~p${witness} 000 p${faulty}@1${sign}p${peer}\n`);

async function printed(line: string, stdin = ''): Promise<string> {
  const { exit, stdout, stderr } = await sameview(line, { stdin });
  return `${exit} ${stdout}${stderr}`;
}

const withoutFirst = (text: string) => text.replaceAll(' --first 1', '');

slowTest('a chain numbered from p1 gets a fix that numbers its links from p1', async () => {
  const body = '\n000\n~p0 000 p1@1:p0\n~p0 000 p0@1-p1\n';
  const usual = up(await printed('check -', HEAD + body));
  expect(usual).toContain('Did you leave out');
  const numbered = await printed('check - --first 1', HEAD + up(body));
  expect(numbered).toBe(usual);
});

slowLaw([fc.array(link, { maxLength: 3 }), fc.constantFrom('check -', 'check - --all', 'draw -')], {
  numRuns: draws(100),
})(
  'a chain numbered from p1 gets the same output, with the processes numbered from p1',
  async (links, line) => {
    const body = `\n000\n${links.join('')}`;
    const expected = up(await printed(line, HEAD + body));
    expect(withoutFirst(await printed(line, `${HEAD} first=1${up(body)}`))).toBe(expected);
    expect(withoutFirst(await printed(`${line} --first 1`, HEAD + up(body)))).toBe(expected);
  },
);

test.each([
  "similar 000 '000 p0@1-p2' -f 1",
  "view '010 p0@1-p2' -f 1 --process p2",
  "view '010 p0@1-p3' -f 1",
  "view '010 p0@1' -f 1 --failures message-loss",
  "view '010 p0!1' -f 1 --failures message-loss",
  "draw '000 p0@1-p2' --highlight p2",
])(
  '--first 1 changes nothing but the process numbers in the output of the command %s',
  async (line) => {
    expect(await printed(`${up(line)} --first 1`)).toBe(up(await printed(line)));
  },
);

test.each([
  [' first=1\n000\n~p0 000', '4:2: format.syntax: expected p1 or higher'],
  [' first=1\n000 p1@1-p0', '3:10: format.syntax: expected p1 or higher'],
  [' first=2\n000', '2:18: format.schema: first must be 0 or 1'],
  ['\n000 p1@1-p3', 'first=1'],
])('the error for %j explains the process numbering', async (rest, words) => {
  expect(await printed('check -', HEAD + rest)).toContain(words);
});

test('the hint does not suggest p0 when processes are numbered from 1', async () => {
  const text = await printed('check -', `${HEAD} first=1\n000 p1@1-p0`);
  expect(text).toContain('expected p1 or higher');
  expect(text).not.toMatch(/hint:.*p0/);
});

test('grade --first 1 accepts numbering from p1, and --strict rejects an en dash', async () => {
  const parts = [{ name: 'a', model: { n: 3, f: 1, rounds: 1 } }];
  const files = {
    'sheet.json': JSON.stringify({ format: 'sameview/assignment', version: 1, title: 't', parts }),
    'in/one/a.chain': up((await sameview('generate -n 3 -f 1')).stdout).replace('-', '–'),
  };
  const exit = async (more: string) =>
    (await sameview(`grade sheet.json in ${more}`, { files })).exit;
  expect(await Promise.all(['', '--first 1', '--first 1 --strict'].map(exit))).toEqual([1, 0, 1]);
});

test('an answer numbers both processes and checkpoints as the worksheet does', () => {
  const question = { text: '', choices: ['p0', 'p1.2'], answers: [] };
  expect(choicesIn('p1, p2.2', question, 1)).toEqual(['p0', 'p1.2']);
});

test('editor completion suggests witnesses in the file’s process numbering', async () => {
  const text = TextDocument.create('a.chain', '', 1, `${HEAD} first=1\n000\n~ 000 p1@1-p2\n`);
  const { signal } = new AbortController();
  expect(await completeWitness(text, { line: 3, character: 1 }, signal)).toMatchObject([
    { label: 'p3' },
  ]);
});

const TEN = '0'.repeat(10);
const TEN_FROM_ONE = `sameview/chain 1\nn=10 f=1 rounds=1 first=1\n${TEN}\n`;

/** The distinct columns at which `pattern` matches in the lines of `text`. */
function columnsOf(text: string, pattern: RegExp): readonly number[] {
  const columns = text.split('\n').map((line) => line.search(pattern));
  return [...new Set(columns)].filter((column) => column >= 0);
}

test.each([
  [`similar ${TEN} '${TEN} p9@1-p2' -f 1 --first 1`, '', /(?<=^ {2}p\d+ +)[a-z]/],
  [`view '${TEN} p9@1 p10@2' -f 2 -r 2 -p p1 --first 1`, '', /misses/],
  ['check -', `${TEN_FROM_ONE}~p9 ${TEN} p9@1-p2\n`, /(?<=^ {2}p\d+ +)[a-z]/],
  ['check -', `${TEN_FROM_ONE}~p2 ${TEN} p9@1-p2\n`, /(?<=(input|hears) .* {2})(input|hears)/],
])('columns stay aligned when p9 becomes p10: %s %j', async (line, stdin, cell) => {
  expect(columnsOf(await printed(line, stdin), cell)).toHaveLength(1);
});

test('--first 1 does not renumber input that an error quotes, such as failures=p3', async () => {
  const text = 'sameview/chain 2\nn=3 f=1 rounds=1 failures=p3\n000\n';
  expect(await printed('check - --first 1', text)).toContain('failures=p3:');
});

test('a long execution is renumbered before it is truncated', async () => {
  const peers = Array.from({ length: 20 }, (_, i) => `p${i + 21}`);
  const execution = `${'0'.repeat(124)} p1@1-${peers.join()}`;
  const output = await printed(`similar '${execution}' '${execution}' -f 1 --first 1`);
  expect(output).toContain(`${execution.slice(0, 160)}…`);
});

test('an editor’s hover table stays aligned when p9 is renumbered to p10', async () => {
  const text = TextDocument.create('a.chain', '', 1, `${TEN_FROM_ONE}~p1 ${TEN} p9@1-p2\n`);
  const shown = await hover(text, { line: 3, character: 1 }, new AbortController().signal);
  const { value } = shown!.contents as MarkupContent;
  expect(columnsOf(value, /(?<=^ {2}p\d+ +)[a-z]/)).toHaveLength(1);
});
