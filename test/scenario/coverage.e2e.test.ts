import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { DiskFiles } from '../../src/app/cli/files/disk-files.js';
import { proofsToWatch } from '../../src/commands/check/inputs/folder-proofs.js';
import { pipeline } from '../app/cli/pipeline.js';
import { sameview } from '../app/cli/sameview.js';
import { emptyFolder, PROGRAM } from '../folder.js';
import { testIo } from '../io.js';
import { draws, law, posixTest } from '../law.js';
import { shareScenarioWorker } from './shared-worker.js';

shareScenarioWorker();

const PROOF = (await sameview('generate -n 3 -f 1')).stdout;
const GOOD = `# expect: accepted\n${PROOF}`;
const FALSE_BODY = 'n=3 f=1\n000 ~ 111\n';
const FALSE = `sameview/chain 1\n${FALSE_BODY}`;
const FAILING = `# expect: accepted\n${FALSE}`;
const FALSE_JSON = JSON.stringify({
  format: 'sameview/chain',
  version: 1,
  model: { n: 3, f: 1, rounds: 1 },
  executions: [{ inputs: '000' }, { inputs: '111' }],
});

function folderWith(files: Record<string, string>): string {
  const folder = emptyFolder();
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  return folder;
}

async function runIn(cwd: string, line: string) {
  const { exit, stdout, stderr } = await pipeline([line.split(' ')], cwd);
  return { exit, text: stdout + stderr };
}

function spawnIn(cwd: string, line: string, options: object) {
  const words = [PROGRAM, ...line.split(' ')];
  const { status, stdout, stderr } = spawnSync(process.execPath, words, {
    cwd,
    encoding: 'utf8',
    ...options,
  });
  return { exit: status, text: stdout + stderr };
}

const scenario = (run: string, expected: object) => JSON.stringify({ run, expect: expected });

const falseProof = fc.oneof(
  fc.tuple(
    fc.constantFrom('a.chain', 'A.CHAIN', 'a.chain.txt', 'a.txt', 'a.chian', 'a', 'a.md', '.a'),
    fc.constantFrom(
      FALSE,
      FALSE_BODY,
      `# week 5\n\n${FALSE_BODY}`.replaceAll('\n', '\r\n'),
      FAILING,
    ),
  ),
  fc.tuple(fc.constantFrom('a.json', 'a.chain', 'a.txt'), fc.constant(FALSE_JSON)),
  fc.tuple(fc.constantFrom('good.chain.bak', 'good.chain~'), fc.constant(FALSE)),
);
const place = fc.array(fc.constantFrom('src', 'checks', 'a b', '.old', 'node_modules'), {
  maxLength: 2,
});

law([falseProof, place], { numRuns: draws(400) })(
  'a false proof fails every command on its folder, unless the manual says that it is skipped',
  async ([name, text], folders) => {
    const path = join(...folders, name);
    const folder = folderWith({ 'good.chain': GOOD, 'notes.txt': 'n=3 is enough\n', [path]: text });
    const isBackup = /^good\.chain/.test(path);
    const isSkipped = isBackup || folders.includes('node_modules');
    const isHidden = folders.includes('.old');

    for (const command of ['check', 'verify']) {
      const { exit } = await sameview([command, folder]);
      expect(exit, command).toBe(isSkipped || isHidden ? 0 : 1);
    }
    expect((await sameview(['scenarios', folder])).exit).toBe(isSkipped ? 0 : 1);
  },
);

describe('scenarios without an argument', () => {
  test('replays a scenario in any folder', async () => {
    const folder = folderWith({ 'checks/good.chain': GOOD, 'week/5/main.chain': FAILING });
    expect(await runIn(folder, 'scenarios')).toMatchObject({
      exit: 1,
      text: expect.stringContaining('1 of 2 scenarios failed'),
    });
  });

  test('prefers such a scenario to the bundled ones', async () => {
    const folder = folderWith({ 'tests/a/scenario.json': scenario('check -n 3 -f 1', {}) });
    expect((await runIn(folder, 'scenarios')).text).toContain('all as expected: 1 scenario');
  });

  test.each(['mine.proof', 'week3/mine.proof'])(
    'replays the proof with lemmas %s',
    async (path) => {
      const proof = `# expect: rejected\n${readFileSync('examples/lemmas/by-hand.proof', 'utf8')}`;
      const { exit, text } = await runIn(folderWith({ [path]: proof }), 'scenarios');
      expect([exit, text]).toEqual([1, expect.stringContaining('mine.proof')]);
    },
  );
});

describe.skipIf(spawnSync('git', ['--version']).status !== 0)('in a Git repository', () => {
  function repository(ignored: string, files: Record<string, string>, tracked: string[] = []) {
    const folder = folderWith({ '.gitignore': `${ignored}\n`, 'good.chain': GOOD, ...files });
    spawnSync('git', ['init', folder]);
    spawnSync('git', ['-C', folder, 'add', '--force', 'good.chain', ...tracked]);
    return folder;
  }
  const CLASS = { 'class/ada/a.chain': FAILING };

  test.each(['class/', 'class/*'])('the folders that %s ignores are skipped', async (pattern) => {
    const folder = repository(pattern, CLASS);
    for (const line of ['scenarios', 'scenarios .']) {
      const { exit, text } = await runIn(folder, line);
      expect(text).toMatch(/^note: skipped 1 folder that Git ignores: class/m);
      expect(exit).toBe(0);
    }
  });

  test.each([
    ['a folder with a tracked file', 'class/', CLASS, ['class/ada/a.chain'], 'scenarios'],
    ['a single file', 'a.chain', CLASS, [], 'scenarios'],
    ['./checks', 'checks', { 'checks/ada/a.chain': FAILING }, [], 'scenarios'],
    ['./scenarios', 'scenarios', { 'scenarios/ada/a.chain': FAILING }, [], 'scenarios .'],
    ['a named folder', 'class/\nada/', CLASS, [], 'scenarios ./class'],
    ['a folder that is named too', 'class/', CLASS, [], 'scenarios . ./class'],
  ])('%s is not skipped', async (_, pattern, files, tracked, line) => {
    const { exit, text } = await runIn(repository(pattern, files, tracked), line);
    expect(text).not.toContain('Git ignores');
    expect([exit, text]).toEqual([1, expect.stringContaining('link.no-witness')]);
  });

  test('nothing is skipped if Git cannot be run', () => {
    const env = { ...process.env, PATH: emptyFolder() };
    expect(spawnIn(repository('class/', CLASS), 'scenarios', { env }).exit).toBe(1);
  });
});

test.each([
  ['check p.chain', { exit: 1 }, true],
  ['draw p.chain', { result: { status: 'rejected' } }, false],
  ['verify -n 3 p.chain', {}, true],
  ['check p.chain p.chain', { exit: 1 }, false],
  ['expand p.chain', { exit: 1 }, false],
  ['draw p.chain', {}, false],
  ['draw p.chain', { result: { status: 'undecided' } }, false],
  ['similar p.chain 000 000', {}, false],
  ['view p.chain 000', {}, false],
  ['check p.chain --help', {}, false],
  ['check p.chain --no-such-option', { exit: 2 }, false],
  ['check p.chain -n 3 -f 1..3', { exit: 2 }, false],
  ['draw p.chain --link 99', { exit: 2 }, false],
  ['check p.chain', { result: { verdict: 'invalid' } }, true],
  ['check .', { exit: 1 }, false],
  ['check p.chain | check -n 3 -f 1 --strategy textbook', {}, false],
])('"%s" with the expectation %j names the proof: %s', async (run, expected, isChecked) => {
  const folder = folderWith({ 'p.chain': FALSE, 'scenario.json': scenario(run, expected) });
  const { stdout } = await sameview(['scenarios', folder, '--list', '--json']);
  const listed: readonly { implied?: true }[] = JSON.parse(stdout).scenarios;
  expect(listed.filter(({ implied }) => implied)).toHaveLength(isChecked ? 0 : 1);
});

test.each(['check', 'verify'])('%s refuses a range of f that it cannot cover', async (command) => {
  const { exit, stderr } = await sameview(`${command} - -n 3..4 -f 1..3`, { stdin: PROOF });
  expect([exit, stderr]).toEqual([2, expect.stringMatching(/f=3 would not be.*use -f 1\.\.2/s)]);
});

describe('a generated chain next to standard input', () => {
  test('--shard does not excuse a pipe, but --strategy does', async () => {
    const world = { stdin: FALSE, peekStdin: () => 'pipe' as const };
    expect((await sameview('check -n 3 -f 1 --shard 1/2', world)).exit).toBe(2);
    expect((await sameview('check -n 3 -f 1 --shard 1/2 --strategy textbook', world)).exit).toBe(0);
  });

  posixTest('a socket with data is a usage error', () => {
    const { exit, text } = spawnIn('.', 'check -n 3 -f 1', { input: FALSE });
    expect([exit, text]).toEqual([2, expect.stringContaining('standard input has data')]);
  });

  posixTest('a silent socket is neither waited for nor mentioned', async () => {
    const child = spawn(process.execPath, [PROGRAM, 'check', '-n', '3', '-f', '1']);
    const [[exit], notes] = await Promise.all([once(child, 'exit'), child.stderr.toArray()]);
    expect([exit, notes]).toEqual([0, []]);
  });

  test('data that arrive during the check count too', async () => {
    const looks = [false, true];
    const hasWaitingInput = async () => looks.shift() ?? true;
    const world = { peekStdin: () => 'socket' as const, hasWaitingInput };
    expect((await sameview('check -n 3 -f 1', world)).exit).toBe(2);
  });
});

test('--watch selects the files of a folder that check does', async () => {
  const folder = folderWith({ 'a.txt': FALSE_BODY, 'log.txt': 'started\n' });
  const watched = await proofsToWatch(new DiskFiles(testIo()), [folder]);
  expect(new Set(watched.map((path) => basename(path)))).toEqual(new Set(['a.txt']));
});
