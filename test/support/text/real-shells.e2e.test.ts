import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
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

describe.for(REAL_SHELLS)('the shell $name', (shell) => {
  const { env, quoting } = shell;

  test('parses every quoted word back to the original text', (context) => {
    const texts = TEXTS.filter((text) => !isBeyond(shell, text));
    const line = ['sameview', ...texts.map((text) => shellWord(text, quoting))].join(' ');
    expect(line).not.toMatch(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/u);
    expect(callsIn(shell, [line], context)).toEqual([texts]);
  });

  test('splits the help examples into the intended arguments', async (context) => {
    const meant = (await examplesFor({})).flatMap(commandsOf);
    expect(meant).toContainEqual(expect.arrayContaining(['recovery,paxos']));
    expect(callsIn(shell, await examplesFor(env), context)).toEqual(meant);
  });

  test('runs Reproduce lines with quotes in a message, a path and --exec', async (context) => {
    const byzantine = '-n 3 -f 1 --failures byzantine --property validity'.split(' ');
    const results = [
      await documentOf(['refute', TRUSTING, ...byzantine], env),
      await documentOf(['refute', '--exec', EXEC, ...'-n 3 -f 1 -r 1'.split(' ')], env),
    ];
    expect(results[0]!.shrunk.execution).toContain("'don\\'t'");
    const lines = results.map(({ again }) => again);
    const replays = await Promise.all(callsIn(shell, lines, context).map((it) => documentOf(it)));
    expect(replays).toMatchObject(
      results.map(({ shrunk: { execution } }) => ({ verdict: 'violated', execution })),
    );
  });

  test('splits the commands in hints and starter files correctly', async (context) => {
    const run = write('a\trun', 'sameview/run 1\n');
    const [python, java] = [join(folder, 'mine.py'), join(folder, 'Mine.java')];
    await sameview(['new', 'python', '-o', python, '--force'], { env });
    await sameview(['new', 'java', '-o', java, '--force'], { env });
    const lines = [
      (await sameview(['check', run], { env })).stdout,
      (await sameview(['view', '0100', 'p0@1-p2,p3'], { env })).stderr,
      (await sameview(['explore', '--exec', EXEC, '-n', '4'], { env })).stderr,
      readFileSync(python, 'utf8'),
      readFileSync(java, 'utf8'),
    ].map((text) => /sameview (recover|view|explore|refute) .*/.exec(text)![0]);
    const size = ['-n', '4', '-f', '2'];
    expect(callsIn(shell, lines, context)).toEqual([
      ['recover', run],
      ['view', '0100 p0@1-p2,p3'],
      ['explore', '--exec', EXEC, ...size],
      ['refute', python, ...size],
      ['refute', '--exec', `java ${shellWord(java)}`, ...size],
    ]);
  });

  test('passes an unquoted comma list in a form that sameview accepts', async (context) => {
    const line = 'worksheet --exercises recovery,paxos --seed 1 --edition 2 --salt s';
    const [words] = callsIn(shell, [`sameview ${line}`], context);
    expect(words).toContain(shell.hasShim ? 'recovery paxos' : 'recovery,paxos');
    expect(await sameview(words!)).toEqual(await sameview(line));
  });
});
