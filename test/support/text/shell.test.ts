import { expect, test } from 'vitest';
import { shellOf, shellWord } from '../../../src/support/text/shell.js';
import { sameview } from '../../app/cli/sameview.js';

test.each([
  ['./mine.ts', './mine.ts', './mine.ts', './mine.ts'],
  ['.\\mine.ts', "'.\\mine.ts'", '.\\mine.ts', '.\\mine.ts'],
  ['0000 p0@1-p3', "'0000 p0@1-p3'", '"0000 p0@1-p3"', '"0000 p0@1-p3"'],
  ['a,b', 'a,b', '"a,b"', '"a,b"'],
  ["it's", '"it\'s"', '"it\'s"', '"it\'s"'],
  ['$a`', "'$a`'", '"$a`"', '"`$a``"'],
  ['%OS% \\', '"%OS% \\\\"', '""^%"OS"^%" \\\\"', '"%OS% \\"'],
  ['a"&b', `'a"&b'`, '"a""&b"', `'a"&b'`],
  ['a\nb', `"$(printf 'a\\012b')"`, '"a?b"', '"a$([char]0xa)b"'],
])('%j is quoted as %s, in cmd.exe as %s, and in PowerShell as %s', (text, ...words) => {
  expect((['posix', 'cmd', 'powershell'] as const).map((it) => shellWord(text, it))).toEqual(words);
});

test.each([
  ['a b', '"a b"'],
  ['', `'""'`],
  ['java "My File.java"', `'"java ""My File.java"""'`],
  ['my folder\\', `'"my folder"\\'`],
])('%j is quoted as %s in Windows PowerShell', (text, word) => {
  expect(shellWord(text, 'windows-powershell')).toBe(word);
});

const WINDOWS = { OS: 'Windows_NT' };
const MODULES_OF_5 = 'C:\\Users\\ada\\Documents\\WindowsPowerShell\\Modules';
const MODULES_OF_7 = 'C:\\Users\\ada\\Documents\\PowerShell\\Modules';
const SYSTEM_MODULES = 'C:\\Program Files\\WindowsPowerShell\\Modules';

test.each([
  [{}, 'posix'],
  [{ ...WINDOWS, MSYSTEM: 'MINGW64' }, 'posix'],
  [{ ...WINDOWS, PSModulePath: SYSTEM_MODULES }, 'cmd'],
  [{ ...WINDOWS, PSModulePath: MODULES_OF_5 }, 'windows-powershell'],
  [{ ...WINDOWS, PSModulePath: `${MODULES_OF_7};${MODULES_OF_5}` }, 'powershell'],
])('the environment %j is detected as the shell %s', (env, shell) => {
  expect(shellOf(env)).toBe(shell);
});

test('on Windows, printed commands and the examples in the help have double quotes', async () => {
  const refuted = await sameview('refute floodset -n 3 -f 1 -r 1', { env: WINDOWS });
  expect(refuted.stdout).toMatch(/^Reproduce: sameview run floodset "\d{3} p\d@1\S*" -f 1 -r 1 /m);
  const help = await sameview('help view', { env: WINDOWS });
  expect(help.stdout).toContain('sameview view "0100 p0@1-p3 p1@2"\n');
});

test('when a scenario is replayed, printed commands use Unix quoting even on Windows', async () => {
  const env = { ...WINDOWS, SAMEVIEW_SCENARIO: 'stranger:.' };
  expect((await sameview('help view', { env })).stdout).toContain("sameview view '0100");
});
