import { expect, test } from 'vitest';
import { contentsOf } from '../../../../src/app/playground/source/opened-files.js';

const opened = (bytes: Buffer) => contentsOf([new File([new Uint8Array(bytes)], 'a.py')]);

test.each([
  ['UTF-8', Buffer.from('# é\nx = 1\n')],
  ['UTF-8 with a byte order mark and CRLF', Buffer.from('\ufeff# é\r\nx = 1\r\n')],
  ['UTF-16', Buffer.from('\ufeff# é\r\nx = 1\r\n', 'utf16le')],
])('opens a file that was saved as %s', async (_name, bytes) => {
  expect(await opened(bytes)).toEqual({ files: { 'a.py': '# é\nx = 1\n' } });
});

test('says why a file that is too large, or not valid text, cannot be opened', async () => {
  expect(await opened(Buffer.from('PK\x03\x04\0\0'))).toContain('not valid text');
  expect(await opened(Buffer.from('x = 1\n# é\n', 'latin1'))).toMatch(/line 2 .* UTF-8/);
  expect(await opened(Buffer.alloc(1_000_001, 'x'))).toContain('larger than 1 MB');
});

test('says how to grade a zip archive, instead of asking for UTF-8', async () => {
  expect(await contentsOf([new File(['PK\x03\x04\0\0'], 'class.zip')])).toContain(
    'from a terminal',
  );
});

test('an empty file is an empty text, and not a file of which only the name is kept', async () => {
  expect(await contentsOf([new File([], 'a.chain')])).toMatchObject({ files: { 'a.chain': '' } });
});
