import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { describe, expect, type TestContext, test } from 'vitest';
import { COMMANDS } from '../../../src/app/program/command-list.js';
import { commandLineFault, commandsOf } from '../../../src/scenario/command-line.js';
import { shellWord } from '../../../src/support/text/shell.js';
import { helpsOf } from '../../app/cli/helps.js';
import { sameview } from '../../app/cli/sameview.js';
import { sharedFolder, writerIn } from '../../folder.js';
import { draws } from '../../law.js';
import { callsIn, REAL_SHELLS, type RealShell } from '../../shells.js';
import { algorithmFile } from '../../topics/algorithms/commands/algorithm-files.js';
import { PROGRAMS } from '../../topics/algorithms/isolation/exec/commands.js';
import { searchInTestProcess } from '../../topics/algorithms/isolation/in-test-process.js';

searchInTestProcess();

const AWKWARD = [
  ...'aé😀0 \t\n\r\u001b\u0085\u00a0\u202e\u2028\u{e0001}"\'‘“\\`$!%=-.:,;&|<>*?#@^(){}[]',
];
const QUOTING = ['', ...'a "\'\\$`!'];

/** Every short mixture of the quoting characters, words that look like syntax, and random text. */
const TEXTS = [
  ...new Set(QUOTING.flatMap((a) => QUOTING.flatMap((b) => QUOTING.map((c) => a + b + c)))),
  ...[
    '007',
    '1e3',
    '0x10',
    '1kb',
    '2.50',
    '1..3',
    '-',
    '--',
    '-a.b',
    '-a:b',
    '=sh',
    '%self',
    'a~',
    '~a',
  ],
  ...fc.sample(fc.string({ unit: fc.constantFrom(...AWKWARD), maxLength: 12 }), draws(1000)),
];

/**
 * The texts that no one-line word can express. PowerShell itself consumes `--%`, and dash
 * and fish have no syntax for a line break at the end. Outside Windows, a shim also expands
 * wildcards, and the empty working directory does not stop those that contain a folder.
 */
function isBeyond({ name, quoting, hasShim }: RealShell, text: string): boolean {
  if (hasShim && /[*?[]/.test(text) && /[\\:]/.test(text)) return true;
  if (quoting !== 'posix') return text === '--%';
  return ['dash', 'fish'].includes(name) && text.endsWith('\n');
}

const folder = join(sharedFolder(), `it's "a" $(test)! `);
const write = writerIn(folder);
const TRUSTING = algorithmFile(
  folder,
  'trusting',
  `send: () => 'ok', byzantineMessages: () => ["don't"],
  receive: (own, round, inbox) => (inbox.some((it) => it.message === "don't") ? 1 - own : own)`,
);
const PROGRAM = write('program.mjs', readFileSync(`${PROGRAMS}/floodset.mjs`, 'utf8'));
const EXEC = [process.execPath, PROGRAM].map((it) => shellWord(it)).join(' ');

const examples = new Map<string, Promise<readonly string[]>>();

function examplesFor(env: RealShell['env']): Promise<readonly string[]> {
  const key = JSON.stringify(env);
  if (!examples.has(key)) examples.set(key, printedExamples(env));
  return examples.get(key)!;
}

/** The commands in the examples of every help page, with pipelines taken apart. */
async function printedExamples(env: RealShell['env']): Promise<readonly string[]> {
  const helps = await Promise.all(COMMANDS.map(({ name }) => helpsOf(name, { env })));
  return helps
    .flat()
    .flatMap(([, help]) => help.match(/(?<=^ {2})sameview .*/gm) ?? [])
    .filter((line) => commandLineFault(line) === undefined)
    .flatMap((line) => line.split(' | '));
}

const documents = new Map<string, Promise<{ again: string; shrunk: { execution: string } }>>();

/** The JSON output of a command. Most shells need the same ones, and each takes a second. */
function documentOf(words: readonly string[], env: RealShell['env'] = {}) {
  const key = JSON.stringify([words, env]);
  const document =
    documents.get(key) ??
    sameview([...words, '--json'], { env }).then(({ stdout }) => JSON.parse(stdout));
  documents.set(key, document);
  return document;
}

/** The counterexamples whose Reproduce lines have quotes in a message, a path and `--exec`. */
async function refutations(env: RealShell['env']) {
  const byzantine = '-n 3 -f 1 --failures byzantine --property validity'.split(' ');
  return [
    await documentOf(['refute', TRUSTING, ...byzantine], env),
    await documentOf(['refute', '--exec', EXEC, ...'-n 3 -f 1 -r 1'.split(' ')], env),
  ];
}

const RUN = write('a\trun', 'sameview/run 1\n');
const [PYTHON, JAVA] = [join(folder, 'mine.py'), join(folder, 'Mine.java')];

/** The commands in some hints and starter files. */
async function hintedCommands(env: RealShell['env']): Promise<readonly string[]> {
  await sameview(['new', 'python', '-o', PYTHON, '--force'], { env });
  await sameview(['new', 'java', '-o', JAVA, '--force'], { env });
  return [
    (await sameview(['check', RUN], { env })).stdout,
    (await sameview(['view', '0100', 'p0@1-p2,p3'], { env })).stderr,
    (await sameview(['explore', '--exec', EXEC, '-n', '4'], { env })).stderr,
    readFileSync(PYTHON, 'utf8'),
    readFileSync(JAVA, 'utf8'),
  ].map((text) => /sameview (recover|view|explore|refute) .*/.exec(text)![0]);
}

const WITH_LIST = 'worksheet --exercises recovery,paxos --seed 1 --edition 2 --salt s';

/** The argument of the call that starts a section of a script. */
const HEADING = 'section';

/**
 * Runs the lines of all tests in one script, because PowerShell is slow to start. Returns the
 * arguments of the calls in each section.
 */
function callsBySection(
  shell: RealShell,
  sections: Readonly<Record<string, readonly string[]>>,
  context: TestContext,
) {
  const script = Object.entries(sections).flatMap(([name, lines]) => [
    `sameview ${HEADING} ${name}`,
    ...lines,
  ]);
  const calls = new Map<string | undefined, (readonly string[])[]>();
  let section: (readonly string[])[] = [];
  for (const call of callsIn(shell, script, context)) {
    if (call[0] === HEADING) {
      section = [];
      calls.set(call[1], section);
    } else {
      section.push(call);
    }
  }
  return calls;
}

describe.for(REAL_SHELLS)('the shell $name', (shell) => {
  const { env, quoting } = shell;
  const texts = TEXTS.filter((text) => !isBeyond(shell, text));
  const quoted = ['sameview', ...texts.map((text) => shellWord(text, quoting))].join(' ');

  const sections = async () => ({
    words: [quoted],
    examples: await examplesFor(env),
    reproductions: (await refutations(env)).map(({ again }) => again),
    hints: await hintedCommands(env),
    list: [`sameview ${WITH_LIST}`],
  });

  let calls: ReturnType<typeof callsBySection> | undefined;

  async function callsOf(name: keyof Awaited<ReturnType<typeof sections>>, context: TestContext) {
    calls ??= callsBySection(shell, await sections(), context);
    return calls.get(name) ?? [];
  }

  test('parses every quoted word back to the original text', async (context) => {
    expect(quoted).not.toMatch(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/u);
    expect(await callsOf('words', context)).toEqual([texts]);
  });

  test('splits the help examples into the intended arguments', async (context) => {
    const meant = (await examplesFor({})).flatMap(commandsOf);
    expect(meant).toContainEqual(expect.arrayContaining(['recovery,paxos']));
    expect(await callsOf('examples', context)).toEqual(meant);
  });

  test('runs Reproduce lines with quotes in a message, a path and --exec', async (context) => {
    const results = await refutations(env);
    expect(results[0]!.shrunk.execution).toContain("'don\\'t'");
    const commands = await callsOf('reproductions', context);
    expect(await Promise.all(commands.map((it) => documentOf(it)))).toMatchObject(
      results.map(({ shrunk: { execution } }) => ({ verdict: 'violated', execution })),
    );
  });

  test('splits the commands in hints and starter files correctly', async (context) => {
    const size = ['-n', '4', '-f', '2'];
    expect(await callsOf('hints', context)).toEqual([
      ['recover', RUN],
      ['view', '0100 p0@1-p2,p3'],
      ['explore', '--exec', EXEC, ...size],
      ['refute', PYTHON, ...size],
      ['refute', '--exec', `java ${shellWord(JAVA)}`, ...size],
    ]);
  });

  test('passes an unquoted comma list in a form that sameview accepts', async (context) => {
    const [words] = await callsOf('list', context);
    expect(words).toContain(shell.hasShim ? 'recovery paxos' : 'recovery,paxos');
    expect(await sameview(words!)).toEqual(await sameview(WITH_LIST));
  });
});
