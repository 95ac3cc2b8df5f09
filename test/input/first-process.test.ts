import fc from 'fast-check';
import { expect, test } from 'vitest';
import { TextDocument } from 'vscode-languageserver-textdocument';
import { sameview } from '../../src/cli/index.js';
import { completeWitness } from '../../src/language-server/witness-edits.js';
import { law } from '../law.js';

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

law([fc.array(link, { maxLength: 3 }), fc.constantFrom('check -', 'check - --all', 'draw -')])(
  'a chain that counts from 1 gets the same answer, in its own numbers',
  async (links, line) => {
    const body = `\n000\n${links.join('')}`;
    const expected = up(await printed(line, HEAD + body));
    expect(await printed(line, `${HEAD} first=1${up(body)}`)).toBe(expected);
    expect(await printed(`${line} --first 1`, HEAD + up(body))).toBe(expected);
  },
);

test.each([
  "similar 000 '000 p0@1-p2' -f 1",
  "view '010 p0@1-p2' -f 1 --process p2",
  "view '010 p0@1-p3' -f 1",
  "draw '000 p0@1-p2' --highlight p2",
])('so does %s', async (line) => {
  expect(await printed(`${up(line)} --first 1`)).toBe(up(await printed(line)));
});

test.each([
  [' first=1\n000\n~p0 000', '4:2: format.syntax: expected p1 or a later process'],
  [' first=1\n000 p1@1-p0', '3:10: format.syntax: expected p1 or a later process'],
  [' first=2\n000', '2:18: format.schema: first must be 0 or 1'],
  ['\n000 p1@1-p3', 'if you call them p1 to p3, add first=1'],
])('%j is answered with its cause', async (rest, words) => {
  expect(await printed('check -', HEAD + rest)).toContain(words);
});

test('a class is graded in the numbers of its sheet, and on request to the letter', async () => {
  const parts = [{ name: 'a', model: { n: 3, f: 1, rounds: 1 } }];
  const files = {
    'sheet.json': JSON.stringify({ format: 'sameview/assignment', version: 1, title: 't', parts }),
    'in/one/a.chain': up((await sameview('generate -n 3 -f 1')).stdout).replace('-', '–'),
  };
  const exit = async (more: string) =>
    (await sameview(`grade sheet.json in ${more}`, { files })).exit;
  expect(await Promise.all(['', '--first 1', '--first 1 --strict'].map(exit))).toEqual([1, 0, 1]);
});

test('an editor offers witnesses in the numbers of the text', () => {
  const text = TextDocument.create('a.chain', '', 1, `${HEAD} first=1\n000\n~ 000 p1@1-p2\n`);
  expect(completeWitness(text, { line: 3, character: 1 })).toMatchObject([{ label: 'p3' }]);
});
