import { execFileSync } from 'node:child_process';
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { COMMANDS } from '../../../src/app/program/command-list.js';
import { PROGRAM, sharedFolder } from '../../folder.js';
import { tool } from '../../tool.js';
import { sameview } from './sameview.js';

/** Where a shell finds the command `sameview`, and a folder and files to complete. */
const folder = sharedFolder();
symlinkSync(PROGRAM, join(folder, 'sameview'));
mkdirSync(join(folder, 'homework'));
for (const name of ['my proof.chain', 'floodmin.py']) writeFileSync(join(folder, name), '');

const WORLD = {
  cwd: folder,
  env: { ...process.env, PATH: `${folder}${delimiter}${process.env['PATH']}`, HOME: folder },
  encoding: 'utf8',
  // Zsh would wait forever for a completion that does not come.
  timeout: 120_000,
} as const;

/** What is typed before Tab is pressed, and the line afterwards. */
const COMPLETED = [
  ['sameview check --requ', 'sameview check --require-witnesses'],
  ['sameview generate --format nd', 'sameview generate --format ndjson'],
  ['sameview generate --format=nd', 'sameview generate --format=ndjson'],
  ['sameview refute early-f', 'sameview refute early-floodset'],
  // `refute floodmin` would be rejected, because it could also mean the file.
  ['sameview refute floodm', 'sameview refute floodmin.py'],
  ['sameview scenarios drawn-o', 'sameview scenarios drawn-omission'],
  ['sameview recover zig', 'sameview recover zigzag'],
  ['sameview check home', 'sameview check homework/'],
] as const;

describe('Tab completes a partly typed argument', () => {
  test('in bash', (context) => {
    const bash = tool('Bash', context);
    // ^U empties the line, so that nothing of it is run. Bash shows the line on standard error.
    const typed = COMPLETED.map(([start]) => `${start}\t\u0015`).join('');
    const input = `source <(sameview completion bash)\n${typed}exit\n`;
    const command = ['-c', '"$0" --norc -i 2>&1', bash];
    const shown = execFileSync(bash, command, { ...WORLD, input });
    for (const [, whole] of COMPLETED) expect(shown).toContain(whole);
  });

  test('in zsh', (context) => {
    const zsh = tool('Zsh', context);
    const start =
      'zmodload zsh/zpty; zpty shell "$0" -f -i; ' +
      'zpty -w shell "autoload -U compinit; compinit -u -D; unsetopt zle_bracketed_paste; ' +
      "zle_highlight=(none); source <(sameview completion zsh); echo rea''dy\"; " +
      "zpty -r shell shown '*ready*'; ";
    const typed = COMPLETED.map(
      ([line, whole]) =>
        `zpty -w -n shell $'\\x15${line}\\t'; ` +
        `zpty -r -m shell shown '*${whole}*'; print "$shown"; `,
    );
    const shown = execFileSync(zsh, ['-f', '-c', start + typed.join(''), zsh], WORLD);
    for (const [, whole] of COMPLETED) expect(shown).toContain(whole);
  });

  test('in fish', (context) => {
    const fish = tool('Fish', context);
    const completed = COMPLETED.map(([line]) => `complete --do-complete '${line}'`);
    const script = ['sameview completion fish | source', ...completed].join('\n');
    const shown = execFileSync(fish, ['--no-config', '-c', script], WORLD).split('\n');
    const words = shown.map((line) => line.split('\t')[0]);
    for (const [, whole] of COMPLETED) expect(words).toContain(whole.split(' ').at(-1));
  });

  test.for(['my\\ p', '"my p'])('in fish, as in the file name %s', (typed, context) => {
    const script = `sameview completion fish | source; complete -C 'sameview check ${typed}'`;
    const shown = execFileSync(tool('Fish', context), ['--no-config', '-c', script], WORLD);
    expect(shown).toBe('my proof.chain\n');
  });
});

const suggested = async (...words: readonly string[]) => {
  const { stdout } = await sameview(['completion', 'bash', '--', ...words]);
  return stdout.split('\n').slice(0, -1);
};

test('commands are suggested first, also after help', async () => {
  const names = [...COMMANDS.map(({ name }) => name), 'help'];
  expect(await suggested('')).toEqual(names);
  expect(await suggested('help', '')).toEqual(names);
  expect(await suggested('help', 'recover', 'c')).toEqual(['cut']);
});

test('completion does not mistake an option’s value for an argument', async () => {
  expect(await suggested('refute', '-n', '4', 'maj')).toEqual(['majority']);
  expect(await suggested('check', '--hints', '')).toEqual(['all', 'few']);
  expect(await suggested('check', '--hints', '=', 'f')).toEqual(['few']);
  expect(await suggested('check', '--hints', '=')).toEqual(['all', 'few']);
});

test('nothing is suggested where the shell completes file names, or no word fits', async () => {
  for (const words of [
    ['check', ''],
    ['schema', 'chain', ''],
    ['nonsense', ''],
  ])
    expect(await suggested(...words)).toEqual([]);
});
