import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { Interrupted } from '../../../../src/app/cli/io.js';
import { run } from '../../../../src/app/cli/run.js';
import { emptyFolder, writerIn } from '../../../folder.js';
import { testIo } from '../../../io.js';
import { shareScenarioWorker } from '../../../scenario/shared-worker.js';
import { WAIT } from '../../../wait.js';
import { sameview } from '../sameview.js';

const folder = emptyFolder();

const replay = (...paths: string[]) => sameview(['scenarios', ...paths]);

function manifest(title: string, content: object | string): void {
  const head = {
    format: 'sameview/scenario',
    version: 1,
    title,
    run: 'check -n 3 -f 1 --reporter json',
  };
  writerIn(folder)(
    `${title}/scenario.json`,
    typeof content === 'string' ? content : { ...head, ...content },
  );
}

test('loading over 100 scenarios emits no Node warning', async () => {
  const warning = vi.spyOn(process, 'emitWarning');
  const { scenarios, broken } = JSON.parse((await replay('--list', '--json')).stdout);
  expect([scenarios.length > 100, broken]).toEqual([true, []]);
  expect(warning).not.toHaveBeenCalled();
  warning.mockRestore();
});

test('prints one line per scenario, the differences of failed ones, and a total', async () => {
  manifest('good', { expect: { exit: 0, json: { links: 15 } } });
  manifest('bad', { expect: { exit: 1, json: { links: 16 } } });
  const { exit, stdout } = await replay(folder);
  expect(exit).toBe(1);
  for (const part of [
    'ok    ',
    'FAIL  ',
    'exit 0, expected 1',
    '"links" in the JSON is 15, expected 16',
    '1 of 2 scenarios failed',
  ]) {
    expect(stdout).toContain(part);
  }
});

test('a scenario’s output is shown if it differs from the expected output', async () => {
  const run = 'generate -n 3 -f 1';
  manifest('bad', { run, expect: { exit: 0, stdout: ['sameview/chain 2'] } });
  const { stdout } = await replay(folder);
  expect(stdout).toContain(
    'does not contain "sameview/chain 2"\n      output:\n        sameview/chain 1\n',
  );
  expect(stdout).toContain('        … and 7 more lines\n');
  expect(stdout).not.toContain('--update');
});

test.each([
  ['{"format":"sameview/scenario"', 'format.syntax'],
  [{ expect: { exit: 0 }, extra: 1 }, 'format.schema'],
  [{}, 'format.schema'],
  [{ run: "view '000 -f 1", expect: { exit: 0 } }, "format.syntax: unclosed quote '"],
  [
    { run: 'generate -n 3 -f 1 > a', expect: { exit: 0 } },
    'format.syntax: unsupported shell syntax >',
  ],
  [
    { run: 'schema run && check -', expect: { exit: 0 } },
    'format.syntax: unsupported shell syntax &&',
  ],
  [{ run: 'schema run | | check -', expect: { exit: 0 } }, 'missing command before or after |'],
])('the invalid manifest %j is reported with its location', async (content, reason) => {
  manifest('broken', content);
  const alone = await replay(folder);
  expect(alone.exit).toBe(2);
  expect(alone.stdout).toMatch(/scenario\.json:1:\d+: format\./);
  expect(alone.stdout).toContain(reason);
});

test('an invalid manifest does not stop the other scenarios', async () => {
  manifest('broken', '{');
  manifest('good', { expect: { exit: 0 } });
  const both = await replay(folder);
  expect(both.exit).toBe(1);
  expect(both.stdout).toMatch(/FAIL {2}.*broken[\s\S]*ok {4}.*good[\s\S]*1 of 2 scenarios failed/);
});

test('a manifest with a misspelled file name is reported', async () => {
  writeFileSync(join(folder, 'senario.json'), '{}');
  expect((await replay(folder)).stdout).toContain(
    'senario.json: file.unreadable: this file is not named',
  );
});

test('the GitHub reporter prints one annotation per scenario', async () => {
  manifest('bad', { expect: { exit: 1 } });
  manifest('good', { expect: { exit: 0 } });
  const { exit, stdout } = await replay(folder, '--reporter', 'github');
  expect([exit, stdout.split('\n')]).toEqual([
    1,
    [
      `::error file=${folder}/bad/scenario.json,line=1,col=1,title=scenario.differs::` +
        'exit 0, expected 1 (the command was: check -n 3 -f 1 --reporter json)',
      `::notice file=${folder}/good/scenario.json,title=as expected::good`,
      '',
    ],
  ]);
});

test('a scenario can pipe one command into another', async () => {
  manifest('pipe', {
    run: 'sameview generate -n 3 -f 1|sameview check - --reporter json',
    expect: { exit: 0, json: { links: 15 } },
  });
  expect(await replay(folder)).toMatchObject({ exit: 0 });
});

describe('an untrusted scenario', () => {
  shareScenarioWorker();

  const WRITES = 'generate -n 3 -f 1 -o';
  const PROGRAM = "import { writeFileSync } from 'node:fs'; writeFileSync('ran', '');";

  test.each([
    ['runs no program', 'run ./x.mjs 000 -f 1', 'this scenario runs the program ./x.mjs'],
    ['runs no program through refute', 'refute ./x.mjs -n 3 -f 1', 'runs the program'],
    ['writes no file', `${WRITES} a.chain`, 'this scenario writes the file a.chain'],
    ['replays no scenarios', 'scenarios .', 'a scenario cannot replay scenarios'],
  ])('%s, and fails with the reason if it tries', async (_title, run, reason) => {
    manifest('stranger', { run, expect: { exit: 0 } });
    writeFileSync(join(folder, 'stranger', 'x.mjs'), PROGRAM);
    const { exit, stdout } = await replay(folder);
    expect([exit, stdout]).toEqual([1, expect.stringContaining(reason)]);
    expect(readdirSync(join(folder, 'stranger')).sort()).toEqual(['scenario.json', 'x.mjs']);
  });

  test.each([
    ['refute x.py -n 3 -f 1', 'runs the program x.py'],
    ["refute --exec 'node x.mjs' -n 3 -f 1", 'runs the program'],
    ["run 'exec:node x.mjs' 000 -f 1", 'runs the program'],
    ['run x.py 000 -f 1 --python ./x.sh', 'runs the program x.py'],
    ['refute floodset -n 3 -f 1 --python ./x.sh', '--python requires a .py file'],
  ])('cannot start an external program with %s', async (run, reason) => {
    manifest('stranger', { run, expect: { exit: 0 } });
    const path = (name: string) => join(folder, 'stranger', name);
    writeFileSync(path('x.mjs'), PROGRAM);
    writeFileSync(path('x.py'), 'open("ran", "w")');
    writeFileSync(path('x.sh'), '#!/bin/sh\n: > ran', { mode: 0o755 });
    const { exit, stdout } = await replay(folder);
    expect([exit, stdout]).toEqual([1, expect.stringContaining(reason)]);
    expect(existsSync(path('ran'))).toBe(false);
  });

  test('may run programs and write files in its folder only with --trust', async () => {
    manifest('program', { run: 'run ./x.mjs 000 -f 1', expect: { exit: 2 } });
    writeFileSync(join(folder, 'program', 'x.mjs'), PROGRAM);
    manifest('file', { run: `${WRITES} a.chain`, expect: { exit: 0 } });
    expect(await replay(folder, '--trust')).toMatchObject({ exit: 0 });
    expect(existsSync(join(folder, 'program', 'ran'))).toBe(true);
    expect(existsSync(join(folder, 'file', 'a.chain'))).toBe(true);
  });

  test.each(['../b.chain', 'link/b.chain'])('cannot write outside, to %s', async (path) => {
    manifest('out', { run: `${WRITES} ${path}`, expect: { exit: 0 } });
    symlinkSync(folder, join(folder, 'out', 'link'));
    const { exit, stdout } = await replay(join(folder, 'out', 'scenario.json'), '--trust');
    expect([exit, stdout]).toEqual([1, expect.stringContaining("outside the scenario's")]);
    expect(existsSync(join(folder, 'b.chain'))).toBe(false);
  });
});

describe('a scenario in a process of its own', () => {
  test('fails without affecting the others if its command cannot start', async () => {
    manifest('moved', { directory: 'nowhere', expect: {} });
    manifest('nul', { run: 'check a\0b', expect: { exit: 2 } });
    manifest('long', { run: `check ${'a'.repeat(200_000)}`, expect: { exit: 2 } });
    manifest('right', { expect: { exit: 0 } });
    const { exit, stdout } = await replay(folder);
    expect([exit, stdout]).toEqual([1, expect.stringContaining('1 of 4 scenarios failed')]);
    expect(stdout.match(/could not start: /g)).toHaveLength(1);
  });

  test('is stopped after --timeout', async () => {
    manifest('long', { run: 'graph -n 7 -f 4', expect: { exit: 0 } });
    const { stdout } = await replay(folder, '--timeout', '1');
    expect(stdout).toContain('timed out after 1 s');
  });

  test('has all its child processes killed on Ctrl-C', async () => {
    const lasting =
      "import { spawn } from 'node:child_process'; import { writeFileSync } from 'fs';" +
      "writeFileSync('pid', String(spawn('sleep', ['600']).pid)); for (;;);";
    manifest('lasting', { run: 'run ./x.mjs 000 -f 1 --timeout 600', expect: { exit: 0 } });
    writeFileSync(join(folder, 'lasting', 'x.mjs'), lasting);
    const interrupt = new AbortController();
    const exit = run(['scenarios', folder, '--trust'], testIo({ signal: interrupt.signal }));
    const file = join(folder, 'lasting', 'pid');
    const read = () => existsSync(file) && Number(readFileSync(file, 'utf8'));
    const pid = await vi.waitUntil(read, WAIT);
    interrupt.abort(new Interrupted());
    expect(await exit).toBe(130);
    await vi.waitUntil(() => !isRunning(pid), WAIT);
  });
});

/** A process that its parent has not waited for yet is a zombie: it has ended. */
function isRunning(pid: number): boolean {
  const status = `/proc/${pid}/stat`;
  return existsSync(status) && !/\) Z /.test(readFileSync(status, 'utf8'));
}

test('a folder with the name of a manifest is not a manifest', async () => {
  mkdirSync(join(folder, 'scenario.json'));
  expect(await replay(folder)).toMatchObject({
    exit: 2,
    stdout: expect.stringContaining('it is a folder'),
  });
});

test('a folder that has no manifest or does not exist is rejected', async () => {
  expect(await replay(folder)).toMatchObject({
    exit: 2,
    stderr: expect.stringContaining('no scenario in'),
  });
  expect(await replay(join(folder, 'nowhere'))).toMatchObject({
    exit: 2,
    stderr: expect.stringContaining('no such file'),
  });
});
