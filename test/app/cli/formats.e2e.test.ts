import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { FORMATS, type Format, type FormatName } from '../../../src/support/input/format.js';
import { sharedFolder } from '../../folder.js';
import { shareScenarioWorker } from '../../scenario/shared-worker.js';
import { sameview } from './sameview.js';

shareScenarioWorker();

const MODEL = '"model":{"n":3,"f":1,"rounds":1}';
const head = (format: FormatName) => `{"format":"sameview/${format}","version":1`;

/** One small file of each format, and of each form that it has. */
const FILES: Readonly<Record<FormatName, Readonly<Record<string, string>>>> = {
  chain: {
    'a.chain': 'sameview/chain 1\nn=3 f=1 rounds=1\n000\n',
    'chain.json': `${head('chain')},${MODEL},"executions":[{"inputs":"000"}]}\n`,
    'chain.ndjson': `${head('chain')},${MODEL}}\n{"inputs":"000"}\n`,
  },
  proof: {
    'a.proof': 'sameview/proof 1\nn=3 f=1 rounds=1\ntheorem:\n  do nothing\n',
    'proof.json': `${head('proof')},"theorem":[]}\n`,
  },
  simplices: { 'a.simplices': 'sameview/simplices 1\nn=3 f=1 rounds=1 agreement=1\np0,p2 100\n' },
  windows: {
    'a.windows': 'sameview/windows 1\nn=1 f=0\np0=0 hears\np0=0\n',
  },
  run: {
    'a.run': 'sameview/run 1\np0: [] a!\np1: a?\n',
    'short.run': '# without the first line\np0: []\n',
    'run.json': `${head('run')},"messages":[],"events":[[]]}\n`,
  },
  replication: { 'my story.json': `${head('replication')},"servers":1,"steps":[]}\n` },
  'replication-trace': { 'trace.ndjson': `${head('replication-trace')},"servers":["p0"]}\n` },
  shard: { 'shard.json': `${head('shard')},"tool":"0"}\n` },
  assignment: {
    'homework.json': `${head('assignment')},"title":"a","parts":[{"name":"a",${MODEL}}]}\n`,
  },
  scenario: {
    'scenario.json': `${head('scenario')},"title":"a","run":"--version","expect":{"exit":0}}\n`,
  },
  spans: {
    'otel.json': '{"resourceSpans":[{"scopeSpans":[{"spans":[]}]}]}\n',
    'jaeger.json': '{"data":[{"traceID":"1","spans":[{"spanID":"1"}]}]}\n',
  },
  log: {
    'a.log': 'an event\nhost {"host":1}\n',
    'log.ndjson': '{"host":"a","clock":{"a":1},"event":"b"}\n',
  },
};

const COMMANDS = [
  'check',
  'draw',
  'expand',
  'grade',
  'explore',
  'explore --log',
  'merge',
  'recover',
  'recover --log',
  'replicate',
  'replicate trace',
  'scenarios',
  'verify',
] as const;

const folder = sharedFolder();

const files = (Object.keys(FILES) as FormatName[]).flatMap((format) =>
  Object.entries(FILES[format]).map(([name, text]) => {
    const path = join(folder, name);
    writeFileSync(path, text);
    return { format, name, path };
  }),
);

test('these tests cover every command that reads a file format', () => {
  const known = Object.values(FORMATS).flatMap(({ readBy }: Format) => readBy);
  expect([...new Set(known)].sort()).toEqual([...COMMANDS].sort());
});

/** What a command line says about a file. Its pages explain all codes, so they are left out. */
async function answer(command: string, path: string): Promise<string> {
  const { exit, stdout, stderr } = await sameview([...command.split(' ').filter(Boolean), path]);
  return `${stdout.startsWith('<!DOCTYPE') ? '' : stdout}${stderr}exit ${exit}`;
}

/** The command that an answer names. */
const named = (text: string, path: string) =>
  new RegExp(`read it with: sameview (.*) '?${path}'?\n`).exec(text)?.[1];

describe.each(files)('given the input file $name', ({ format, path }) => {
  const { title, readBy }: Format = FORMATS[format];
  const isDeclared = !path.endsWith('short.run');

  test.each(COMMANDS)('%s reads the file, or names the command that can', async (command) => {
    const text = await answer(command, path);
    // `scenarios` replays a proof with `check`.
    const isReplayed = command === 'scenarios' && readBy.includes('check');
    if (readBy.includes(command) || isReplayed || (command.endsWith('--log') && !isDeclared))
      return expect(text).not.toContain('format.other');
    expect(text).toContain(`format.other: this is ${title}\n`);
    expect(readBy).toContain(named(text, path));
    expect(text).toMatch(/exit 2$/);
  });

  test('without a command, the error suggests the usual command for the file', async () => {
    const text = await answer('', path);
    expect(text).toContain(`format.other: this is ${title}\n`);
    expect([named(text, path), text.slice(-6)]).toEqual([readBy[0], 'exit 2']);
  });
});

test('"explore" on a log suggests "explore --log" rather than a different command', async () => {
  const log = join(folder, 'a.log');
  expect(named(await answer('explore', log), log)).toBe('explore --log');
  expect(named(await answer('recover', log), log)).toBe('recover --log');
  expect(named(await answer('check', log), log)).toBe('recover --log');
});

test('check’s JSON report suggests "recover" if stdin holds a rollback-recovery run', async () => {
  const stdin = FILES.run['a.run']!;
  const { exit, stdout } = await sameview('check - --reporter json', { stdin });
  expect([exit, JSON.parse(stdout).diagnostics]).toEqual([
    2,
    [
      {
        code: 'format.other',
        at: { line: 1, column: 1 },
        message: 'this is a run',
        hint: 'read it with: sameview recover -',
      },
    ],
  ]);
});

test('a file of unknown format given in place of a command is an error', async () => {
  const path = join(folder, 'notes.txt');
  writeFileSync(path, 'buy milk\n');
  expect(await answer('', path)).toMatch(
    /notes\.txt is not a command, and its file format is unknown[\s\S]*exit 2$/,
  );
});
