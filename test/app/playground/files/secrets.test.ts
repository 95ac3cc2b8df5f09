import { expect, test } from 'vitest';
import { sameview } from '../../../../src/app/cli/index.js';
import { hasSeed, withoutSecrets } from '../../../../src/app/playground/files/secrets.js';
import { readableText } from '../../../../src/support/input/bytes.js';
import { slowTest } from '../../../law.js';

const omittedFrom = async (files: Record<string, string>, line = '') =>
  (await withoutSecrets({ line, files })).omitted;

slowTest('a link omits the secret files of a homework, whatever their names are', async () => {
  const files: Record<string, string> = { 'class.csv': 'Surname;First name\nLovelace;Ada\n' };
  for (const line of [
    'worksheet --exercises witness --roster class.csv -o ws.html',
    'worksheet ws.assignment.json --solution -o key.html',
    'worksheet ws.assignment.json --solution --format form --split answers',
    'worksheet ws.assignment.json -o bank.xml',
    'grade ws.assignment.json answers -o grades.csv',
  ]) {
    const { written } = await sameview(line, { files });
    for (const [path, bytes] of Object.entries(written)) files[path] = readableText(bytes);
  }

  const kept: string[] = [];
  for (const [path, text] of Object.entries(files)) {
    if ((await omittedFrom({ renamed: text })).length === 0) kept.push(path);
  }
  expect(Object.keys(files)).toHaveLength(9);
  expect(kept).toEqual(['ws.html']);
});

test.each([
  ['an escape in its format', '{"format":"sameview\\/assignment","parts":[]}'],
  ['a damaged format', '{"format":"sameview/assig", "worksheet": {"seed": 1'],
])('a link omits an assignment with %s', async (_name, text) => {
  expect(await omittedFrom({ a: text })).toEqual(['a']);
});

test('a link keeps code and proofs, unless they may be submissions', async () => {
  const files = { 'a.js': 'export default {\n  name,\n};', 'a.chain': 'sameview/chain 1\n' };
  expect(await omittedFrom(files)).toEqual([]);
  expect(await omittedFrom(files, 'grade hw.json .')).toEqual(['a.js', 'a.chain']);
});

test('only the seed of a worksheet is a secret', () => {
  const lines = ['worksheet --seed=7', 'grade 7 . --salt x', 'worksheet', 'refute a.js --seed 7'];
  expect(lines.map(hasSeed)).toEqual([true, true, false, false]);
});
