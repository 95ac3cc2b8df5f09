import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { COMMANDS } from '../../../src/app/program/command-list.js';
import { commandLineFault, commandsOf } from '../../../src/scenario/command-line.js';
import { sharedFolder } from '../../folder.js';
import { searchInTestProcess } from '../../topics/algorithms/isolation/in-test-process.js';
import { helpsOf } from './helps.js';
import { pipeline } from './pipeline.js';
import { sameview } from './sameview.js';

searchInTestProcess();

const folder = sharedFolder();

/** The command lines in the "Examples" section. */
function examplesIn(help: string): readonly string[] {
  const [, section = ''] = /^Examples?:\n((?: {2}.*\n|\n(?= {2}))+)/m.exec(help) ?? [];
  return Array.from(section.matchAll(/^ {2}([^#\s].*)/gm), ([, line]) => line!);
}

/** Examples that wait for the user, or that need a browser or a real shell. */
function cannotRunHere(line: string): boolean {
  const needsBrowser = /(\.|--format )(png|pdf)\b/.test(line);
  return needsBrowser || / --(watch|inspect)\b/.test(line) || commandLineFault(line) !== undefined;
}

/** Runs an example. If it names one of the reader's own files, only its usage is checked. */
async function expectToRun(example: string): Promise<void> {
  for (const line of example.split(' && ')) {
    if (cannotRunHere(line)) return;
    const { exit, stdout, stderr } = await pipeline(commandsOf(line), folder);
    const output = stdout + stderr;
    if (exit === 2 && /file\.unreadable|algorithm\.unloadable/.test(output)) return;
    expect(exit, `${line}\n${stderr}`).toBeLessThanOrEqual(1);
    const [, file] = / -o (\S+\.\w+)/.exec(line) ?? [];
    const written = file === undefined ? output : readFileSync(join(folder, file), 'utf8');
    if (!/ --(split|feedback) /.test(line)) expect(written, line).not.toBe('');
  }
}

// `.ci/run` replays the bundled scenarios, and the language server needs an editor.
const names = COMMANDS.map(({ name }) => name).filter(
  (name) => !['scenarios', 'lsp'].includes(name),
);

test.each(names)('the examples in the help for %s run as shown', async (name) => {
  for (const [command, help] of await helpsOf(name)) {
    const examples = examplesIn(help);
    expect(examples.length, command).toBeGreaterThan(0);
    for (const example of examples) await expectToRun(example);
  }
});

test.each(names)('the help for %s explains message loss only with --failures', async (name) => {
  const { stdout } = await sameview(`help ${name}`);
  expect(stdout.includes('(message-loss:') && !stdout.includes('--failures')).toBe(false);
});

const headingsOf = (help: string): readonly string[] => help.match(/^[A-Z].*:$/gm) ?? [];

test('the main help shows how to start, then the commands by task, then the options', async () => {
  const groups = new Set(COMMANDS.map(({ group }) => `${group}:`));
  const { stdout } = await sameview('--help');
  expect(headingsOf(stdout)).toEqual(['Get started:', ...groups, 'Options:']);
});

test("a command's help starts with examples, and groups a long list of options", async () => {
  expect(headingsOf((await sameview('help similar')).stdout)[0]).toBe('Examples:');
  const { stdout } = await sameview('help draw');
  expect(stdout).toMatch(/^Model options:\n {2}-n, --processes/m);
  expect(headingsOf(stdout).filter((it) => it.endsWith('options:'))).toEqual(
    ['Model', 'Problem', 'Chain', 'Input', 'Diagram', 'Output', 'Other'].map(
      (it) => `${it} options:`,
    ),
  );
});

test('the notation summary fits one screen, and its chain and failures are valid', async () => {
  const { stdout } = await sameview('help notation');
  const lines = stdout.trimEnd().split('\n');
  expect(lines.length).toBeLessThanOrEqual(24);
  expect(lines.filter((line) => line.length > 80)).toEqual([]);
  const [chain = ''] = /^ {2}sameview\/chain 1\n(?: {2}.*\n)+/m.exec(stdout) ?? [];
  expect((await sameview('check -', { stdin: chain.replace(/^ {2}/gm, '') })).exit).toBe(0);
  const failures = stdout.match(/(?<=^ {2})p0\S+/gm) ?? [];
  expect(failures).toHaveLength(9);
  const run = ['run', 'own-value', '-f', '1', '-r', '2', '--failures', 'byzantine'];
  for (const it of failures) {
    const command = it.includes('*') ? run : ['draw'];
    expect((await sameview([...command, `0000 ${it}`])).exit, it).toBe(0);
  }
});

test.each(['', ...names])(
  '-h fits one screen, and --help groups every option: %s',
  async (name) => {
    const helps = name === '' ? [['', ''] as const] : await helpsOf(name);
    for (const [command, help] of helps) {
      const { exit, stdout } = await sameview(`${command} -h`);
      expect([command, exit, stdout.split('\n').length <= 41]).toEqual([command, 0, true]);
      expect(stdout).toMatch(
        /^Usage: .*\n\n[A-Z].*(.|\n)*^ {2}sameview (.|\n)*--help" for the full/m,
      );
      expect(help).not.toMatch(/^Other options:\n(?! {2}-h, --help)/m);
    }
  },
);
