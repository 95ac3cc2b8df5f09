import { expect, test } from 'vitest';
import { newFiles, withNewFiles } from '../../../../src/app/playground/files/written-files.js';
import { bytesOf } from '../../../../src/support/input/bytes.js';

const session = (text: string) => ({ line: 'generate -o a.chain', files: { 'a.chain': text } });

test('only files that commands read are new, and only if their text has changed', () => {
  const texts = {
    './a.chain': 'x\r\n',
    'a.html': '',
    '.sameview-backups/1/a.csv': '',
    'a.csv': '',
  };
  const written = new Map(Object.entries(texts).map(([path, text]) => [path, bytesOf(text)]));
  expect(newFiles(session('x\n'), written)).toEqual([['a.csv', '']]);
});

test('a written file replaces one only after a change to something else', () => {
  const written = [['a.chain', 'generated']] as const;
  const edited = session('edited');
  expect(withNewFiles(edited, written, { ...edited, line: '' })).toEqual(session('generated'));
  expect(withNewFiles(edited, written, session('edite'))).toContain('Kept your version of a.chain');
  expect(withNewFiles(edited, written, undefined)).toContain('Kept your version of a.chain');
});

test('a file that is too large for the editor is not added', () => {
  const written = [['b.chain', 'x'.repeat(1_000_001)]] as const;
  expect(withNewFiles(session(''), written, undefined)).toContain('larger than 1 MB');
});
