import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { OMISSION_SIGNS } from '../src/model/failures/omissions.js';
import { sameview } from './app/cli/sameview.js';
import { ROOT } from './folder.js';

const SYNTAXES = `${ROOT}tools/editors/vscode/syntaxes/`;

interface Grammar {
  readonly patterns: readonly { readonly match: string; readonly name?: string }[];
}

/** What no pattern of a grammar takes: at each place the first pattern wins, as in TextMate. */
function uncoloured(format: string, text: string): string {
  const { patterns }: Grammar = JSON.parse(
    readFileSync(`${SYNTAXES}${format}.tmLanguage.json`, 'utf8'),
  );
  const any = new RegExp(patterns.map(({ match }) => `(?:${match})`).join('|'), 'gu');
  return text
    .split('\n')
    .map((line) => line.replace(any, ''))
    .join('');
}

const files = (folder: string, end: string): string =>
  readdirSync(ROOT + folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith(end))
    .map((file) => readFileSync(`${ROOT}${folder}/${file}`, 'utf8'))
    .join('\n');

test.each([...Object.values(OMISSION_SIGNS), '%'])(
  'the editor grammar highlights the failure symbol %s',
  (sign) => {
    expect(uncoloured('chain', `p0${sign}1-p1`)).toBe('');
  },
);

test('the editor grammars highlight every token of each file format', async () => {
  const { stdout: chain } = await sameview('generate -n 5 -f 2 --count 200');
  const { stdout: proof } = await sameview('generate -n 5 -f 2 --format proof');
  const { stdout: run } = await sameview('recover simulate --policy coordinated --format run');
  const { stdout: windows } = await sameview('generate -n 4 -f 2 --failures lying');
  for (const text of [chain, proof, run, windows]) expect(text).toMatch(/^sameview\//m);
  expect(uncoloured('windows', windows).trim()).toBe('');
  expect(uncoloured('chain', chain).trim()).toBe('');
  expect(uncoloured('proof', proof + files('examples/lemmas', '.proof')).trim()).toBe('');
  expect(uncoloured('run', run + files('scenarios', '.run')).trim()).toBe('');
});
