import { execFileSync } from 'node:child_process';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { shellOf, shellWord } from '../../src/text/shell.js';
import { sameview } from '../cli/sameview.js';
import { tool } from '../tool.js';

test.each([
  ['./mine.ts', './mine.ts', './mine.ts', './mine.ts'],
  ['.\\mine.ts', "'.\\mine.ts'", '.\\mine.ts', '.\\mine.ts'],
  ['0000 p0@1-p3', "'0000 p0@1-p3'", '"0000 p0@1-p3"', '"0000 p0@1-p3"'],
  ['a,b', 'a,b', '"a,b"', '"a,b"'],
  ["it's", "'it'\\''s'", '"it\'s"', '"it\'s"'],
  ['$a`', "'$a`'", '"$a`"', '"`$a``"'],
  ['%OS% \\', "'%OS% \\'", '""^%"OS"^%" \\\\"', '"%OS% \\"'],
  ['a"&b', `'a"&b'`, '"a""&b"', '"a`"&b"'],
  ['a\nb', "$'a\\012b'", '"a?b"', '"a?b"'],
])('%j is quoted as %s, in cmd.exe as %s, and in PowerShell as %s', (text, ...words) => {
  expect((['posix', 'cmd', 'powershell'] as const).map((it) => shellWord(text, it))).toEqual(words);
});

test('bash reads every text back, and it stays on one line', (context) => {
  const character = fc.constantFrom(...'a"\'\\$`*~#! \n\t\r\u001b\u202e\u2028é😀');
  const texts = fc.sample(fc.string({ unit: character, minLength: 1 }), { numRuns: 200, seed: 1 });
  const line = texts.map((text) => shellWord(text)).join(' ');
  expect(line).not.toMatch(/[\n\r\u001b\u202e\u2028]/);
  const bash = tool('Bash', context);
  const read = execFileSync(bash, ['-c', `printf '%s\\0' ${line}`], { encoding: 'utf8' });
  expect(read.split('\0').slice(0, -1)).toEqual(texts);
});

const WINDOWS = { OS: 'Windows_NT' };
const SYSTEM_MODULES = 'C:\\Program Files\\WindowsPowerShell\\Modules';

test.each([
  [{}, 'posix'],
  [{ ...WINDOWS, MSYSTEM: 'MINGW64' }, 'posix'],
  [{ ...WINDOWS, PSModulePath: SYSTEM_MODULES }, 'cmd'],
  [{ ...WINDOWS, PSModulePath: 'C:\\Users\\ada\\Documents\\PowerShell\\Modules' }, 'powershell'],
])('the environment %j belongs to %s', (env, shell) => {
  expect(shellOf(env)).toBe(shell);
});

test('on Windows, printed commands and the examples in the help have double quotes', async () => {
  const refuted = await sameview('refute floodset -n 3 -f 1 -r 1', { env: WINDOWS });
  expect(refuted.stdout).toMatch(/^Reproduce: sameview run floodset "\d{3} p\d@1\S*" -f 1 -r 1 /m);
  const help = await sameview('help view', { env: WINDOWS });
  expect(help.stdout).toContain('sameview view "0100 p0@1-p3 p1@2"\n');
});

test('a scenario prints the same commands on every system', async () => {
  const env = { ...WINDOWS, SAMEVIEW_SCENARIO: 'stranger:.' };
  expect((await sameview('help view', { env })).stdout).toContain("sameview view '0100");
});
