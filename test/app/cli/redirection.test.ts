import { expect, test } from 'vitest';
import { sameview } from '../../../src/app/cli/index.js';
import { isPipe } from '../../../src/app/cli/redirection.js';

test('on Windows, whatever is neither a file nor a console is taken for a pipe', () => {
  const status = (isConsole: boolean) => ({
    isFIFO: () => false,
    isCharacterDevice: () => isConsole,
  });
  expect([
    isPipe(status(false), 'win32'),
    isPipe(status(true), 'win32'),
    isPipe(status(false), 'linux'),
  ]).toEqual([true, false, false]);
});

test('only check refuses to pass over the library’s standard input', async () => {
  expect((await sameview('check -n 3 -f 1', { stdin: '000' })).exit).toBe(2);
  const generated = await sameview('check -n 3 -f 1 --strategy textbook', { stdin: '000' });
  expect([generated.exit, generated.stderr]).toEqual([0, expect.stringContaining('was not read')]);
  expect((await sameview('check -n 3 -f 1')).stderr).toBe('');
  expect((await sameview('draw -n 3 -f 1', { stdin: '000' })).stderr).toBe('');
});
