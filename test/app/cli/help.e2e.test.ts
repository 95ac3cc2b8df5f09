import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { COMMANDS } from '../../../src/app/program/command-list.js';
import { commandLineFault, commandsOf } from '../../../src/scenario/command-line.js';
import { emptyFolder } from '../../folder.js';
import { searchInTestProcess } from '../../topics/algorithms/isolation/in-test-process.js';
import { helpsOf } from './helps.js';
import { pipeline } from './pipeline.js';
import { sameview } from './sameview.js';

searchInTestProcess();

const folder = emptyFolder();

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

/** Creates the files that the examples take to be the reader's own. */
async function writeProofs(): Promise<void> {
  mkdirSync(join(folder, 'proofs'));
  const lines = [
    'generate -n 3 -f 1 -o mine.chain',
    'generate -n 3 -f 1 --format proof -o textbook.proof',
    'generate -n 3 -f 1 --format proof -o proofs/textbook.proof',
  ];
  for (const line of lines) expect((await pipeline([line.split(' ')], folder)).exit).toBe(0);
}

/** What an example may say on standard error: where its output is, and what to run next. */
const PROGRESS = /^(Wrote |Replay it| {2}sameview ).*\n/gm;

/** Notes that describe the very thing that an example asks for. */
const EXPECTED_NOTE =
  /^note: (.* is (only )?a sketch|with --logged|.* folds the repeated steps).*\n/gm;

/** `--redraw` always says where the earlier exercise is kept. */
const REDRAWN = /^warning: \S+ had another exercise .*\n/m;

/** Runs an example. If it needs the reader's algorithm or assignment, only its usage is checked. */
async function expectToRun(example: string): Promise<void> {
  for (const line of example.split(' && ')) {
    if (cannotRunHere(line)) return;
    const { exit, stdout, stderr } = await pipeline(commandsOf(line), folder);
    const output = stdout + stderr;
    const lacksFile = exit === 2 && /file\.unreadable|algorithm\.unloadable/.test(output);
    if (lacksFile && /\.py|homework\.json/.test(line)) return;
    expect(exit, `${line}\n${stderr}`).toBeLessThanOrEqual(1);
    const notes = stderr
      .replace(PROGRESS, '')
      .replace(REDRAWN, '')
      .replace(/^.*secret, because it gives .*\n(?: .*\n)*/, '');
    expect.soft(notes.replace(EXPECTED_NOTE, ''), line).toBe('');
    expect.soft(stdout, line).not.toMatch(/^(\S+: )?warning: /m);
    const [, file] = / -o (\S+\.\w+)/.exec(line) ?? [];
    const written = file === undefined ? output : readFileSync(join(folder, file), 'utf8');
    if (!/ --(split|feedback) /.test(line)) expect(written, line).not.toBe('');
  }
}

// `.ci/run` replays the bundled scenarios, and the language server needs an editor.
const names = COMMANDS.map(({ name }) => name).filter(
  (name) => !['scenarios', 'lsp'].includes(name),
);

test.each(names)('the examples in the help for %s run without a warning', async (name) => {
  if (name !== 'new') await writeProofs();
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

const MAIN_USES = `Check a proof:
  sameview generate -n 3 -f 1 -o proof.chain
  sameview check proof.chain
  sameview verify proof.chain -n 3 -f 1
Draw an assignment:
  sameview draw proof.chain --blank-witnesses -o question.svg
Check scenarios in CI:
  sameview scenarios slides
`;

test.each(['', '-h', '--help', 'help', 'help help', 'help -h', 'help --help'])(
  '"sameview %s" starts with the three main uses',
  async (line) => {
    const { exit, stdout, stderr } = await sameview(line.split(' ').filter(Boolean));
    expect((stdout + stderr).slice(0, MAIN_USES.length)).toBe(MAIN_USES);
    expect(exit).toBe(line === '' ? 2 : 0);
  },
);

test('the commands that the main help starts with run without a warning', async () => {
  for (const line of MAIN_USES.match(/sameview (?!scenarios).*/g) ?? []) await expectToRun(line);
});

test('the main help lists the commands of the main uses first, and the options last', async () => {
  const groups = [...new Set(COMMANDS.map(({ group }) => `${group}:`))];
  const { stdout } = await sameview('--help');
  expect(groups.slice(0, 3)).toEqual(headingsOf(MAIN_USES));
  expect(headingsOf(stdout)).toEqual([...headingsOf(MAIN_USES), ...groups, 'Options:']);
});

async function allHelps(): Promise<readonly string[]> {
  const helps = await Promise.all(COMMANDS.map(({ name }) => helpsOf(name)));
  return helps.flat().map(([, help]) => help);
}

test('every example of verify states the size that it expects', async () => {
  const commands = (await allHelps())
    .flatMap(examplesIn)
    .flatMap((example) => example.split('sameview '))
    .filter((command) => command.startsWith('verify '));
  expect(commands).not.toEqual([]);
  expect(commands.filter((command) => !/ -n \S+ -f \S/.test(command))).toEqual([]);
});

/** The flags and the text of each option, without its choices and its default. */
function optionsIn(help: string): readonly { flags: string; text: string }[] {
  const unwrapped = help.replace(/\n {6,}/g, ' ').replace(/ \((choices|default).*\)$/gm, '');
  return Array.from(unwrapped.matchAll(/^ {2}(-.*?) {2,}(.*)/gm), ([, flags = '', text = '']) => ({
    flags,
    text,
  }));
}

const MAX_SHARED_LENGTH = 120;

test('no long explanation of an option appears twice', async () => {
  const starts = (await allHelps())
    .flatMap(optionsIn)
    .filter(({ text }) => text.length > MAX_SHARED_LENGTH)
    .map(({ text }) => text.slice(0, MAX_SHARED_LENGTH));
  expect(starts.filter((start, index) => starts.indexOf(start) < index)).toEqual([]);
});

test.each([
  ['check -h', '\n  --fix '],
  ['draw -h', '\n  --solution '],
  ['worksheet -h', '\n  --solution '],
  ['help generate', '--json'],
  ['help check', '--format json'],
  ['help verify', '--format json'],
])('%s mentions %j', async (line, text) => {
  expect((await sameview(line)).stdout).toContain(text);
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
  const stdin = chain.replace(/^ {2}/gm, '');
  expect((await sameview('check - --claim similar --allow-gaps', { stdin })).exit).toBe(0);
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
      expect(stdout).toMatch(/^Usage: .*\n\n[A-Z](.|\n)*--help" for the full/m);
      expect(stdout).toMatch(/^ {2}sameview /m);
      expect(help).not.toMatch(/^Other options:\n(?! {2}-h, --help)/m);
    }
  },
);
