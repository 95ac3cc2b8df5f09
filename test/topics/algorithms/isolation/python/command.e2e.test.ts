import { spawnSync } from 'node:child_process';
import { chmodSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { pipeline } from '../../../../app/cli/pipeline.js';
import { PROGRAM } from '../../../../folder.js';
import { IS_THOROUGH } from '../../../../law.js';
import { searchInTestProcess } from '../in-test-process.js';
import { needsPython, pythonFolder } from './python.js';

needsPython();
const { folder, source, write } = pythonFolder();

function sameview(line: string, env: NodeJS.ProcessEnv = {}) {
  return spawnSync(process.execPath, [PROGRAM, ...line.split(' ')], {
    cwd: folder,
    encoding: 'utf8',
    env: { ...process.env, NO_COLOR: '1', ...env },
  });
}

const inTestProcess = (line: string) => pipeline([line.split(' ')], folder);

/** A file with FloodSet and a statement in `receive`, on line 7. It records its process id. */
const running = (statement: string) =>
  source(`
import io, os, pathlib, sys
pathlib.Path("pid").write_text(str(os.getpid()))
class Process(FloodSet):
    def receive(self, round, inbox):
        super().receive(round, inbox)
        ${statement}`);

function isPythonRunning(): boolean {
  const pid = readFileSync(join(folder, 'pid'), 'utf8');
  try {
    process.kill(Number(pid), 0);
    // In a container, an orphan that has ended may never be reaped.
    return process.platform !== 'linux' || !/\) Z /.test(readFileSync(`/proc/${pid}/stat`, 'utf8'));
  } catch {
    return false;
  }
}

test('an exception after two crashes shows its source line and smallest execution', async () => {
  const file = running('assert round < 3 or len(inbox) > 1 or self.seen != {1}, "alone"');
  const { exit, stderr } = await inTestProcess(`refute ${file} -n 4 -f 2`);
  expect(stderr).toMatch(/algorithm.threw: receive for p\d in round 3 threw AssertionError: alone/);
  expect(stderr).toMatch(/in execution 1111 p\d@\S+ p\d@\S+\n/);
  expect(stderr).toMatch(/^case\d+.py:7:\d+: .*\n\n.*\n {2}7 │ +assert round.*\n +│ +\^/);
  expect(stderr).not.toContain('sameview_driver');
  expect(exit).toBe(2);
});

test.each([
  ['while True: pass', '--timeout 1', /py:7:\d+: algorithm.time: receive for p\d/],
  ['sum(range(10**15))', '--timeout 1', /algorithm.time: receive for p\d/],
  ['while True: inbox[len(inbox) + 9] = "x" * round * 999', '--memory 64', /algorithm.memory/],
  ['os._exit(7)', '--why', /algorithm.exited: receive for p\d.*Python exited with code 7/],
  ['sys.exit(7)', '--why', /algorithm.threw: .*SystemExit: 7/],
])('%s is reported, and leaves no process behind', async (statement, options, expected) => {
  const { status, stderr } = sameview(`refute ${running(statement)} -n 3 -f 1 ${options}`);
  expect(stderr).toMatch(expected);
  expect(status).toBe(2);
  await expect.poll(isPythonRunning).toBe(false);
});

test('output goes to standard error, so --json stays valid', async () => {
  const file = running('print("é"); sys.stdout.buffer.write(b"bytes"); os.write(1, b"raw")');
  const { status, stdout, stderr } = sameview(`refute ${file} -n 2 -f 1 --json`);
  expect(stderr).toContain('é\nbytes');
  expect(stdout).toContain('"proven"');
  expect([status, typeof JSON.parse(stdout)]).toEqual([0, 'object']);
  await expect.poll(isPythonRunning).toBe(false);
});

test('a Python logging call prints its message only once', () => {
  const file = running('import logging; logging.warning("round %d", round)');
  const { stderr } = sameview(`run ${file} 01 -f 0`);
  expect(stderr).toBe('WARNING:root:round 1\n'.repeat(2));
});

test('a trace shows Python values, in an order that does not depend on the hash seed', () => {
  const line = `run ${running('self.words = set("abcdefgh")')} 011 -f 1 --trace`;
  const [one, two] = ['1', '2'].map((PYTHONHASHSEED) => sameview(line, { PYTHONHASHSEED }).stdout);
  expect(one).toContain("Process(seen={0, 1}, words={'");
  expect(two).toBe(one);
});

test('the error names a missing or outdated interpreter', () => {
  chmodSync(write('old', '#!/bin/sh\necho sameview 3.8\n'), 0o755);
  const using = (python: string) =>
    sameview(`refute flooding.py -n 3 -f 1 --python ${python}`).stderr;
  expect(using('./old')).toContain('"./old" is Python 3.8, which is too old');
  expect(using('./none')).toContain('cannot start the Python interpreter "./none"');
});

test('a search shows only the first lines that the algorithm prints', () => {
  const { stderr } = sameview(`refute ${running('print("step")')} -n 3 -f 1`);
  expect(stderr).toMatch(/^(step\n){20}\(Further output is hidden.*\n$/);
});

describe('verdicts that need no child process', () => {
  searchInTestProcess();

  test('a Python algorithm gets the Byzantine messages that a --rules file declares', async () => {
    const file = source(`
class Process:
    def __init__(self, p, n, f, value): self.value = 0
    def send(self, round, to): return "hello"
    def receive(self, round, inbox): self.value = int({"open": [7]} in inbox.values())
    def decide(self): return self.value`);
    const property = 'export const properties = { zero: (it) => !it.decisions.includes(1) };';
    const messages = 'export const byzantineMessages = () => [{ open: [7] }];';
    const n = IS_THOROUGH ? 4 : 3;
    const line = `refute ${file} -n ${n} -f 1 --failures byzantine --property zero --rules`;
    expect((await inTestProcess(`${line} ${write('plain.mjs', property)}`)).exit).toBe(0);
    const { exit, stdout } = await inTestProcess(
      `${line} ${write('open.mjs', property + messages)}`,
    );
    expect([exit, stdout]).toEqual([1, expect.stringContaining('violates "zero"')]);
  });

  test('in refute and run, a --rules property overrides a Python one of its name', async () => {
    const file = source('\nProcess = FloodSet\nproperties = {"ones": lambda outcome: True}');
    const ones = 'export const properties = { ones: (it) => !it.decisions.includes(0) };';
    for (const line of [`refute ${file} -n ${IS_THOROUGH ? 3 : 2}`, `run ${file} 000`]) {
      const own = `${line} -f 1 --property ones`;
      expect((await inTestProcess(own)).exit).toBe(0);
      expect((await inTestProcess(`${own} --rules ${write('ones.mjs', ones)}`)).exit).toBe(1);
    }
  });

  test.each([
    ['github', /^::error file=flooding.py/],
    ['sarif', /"uri": ?"flooding.py"/],
    ['junit', /<failure /],
  ])('the %s reporter shows a counterexample', async (reporter, expected) => {
    const line = `refute flooding.py -n 3 -f 1 -r 1 --reporter ${reporter}`;
    expect(await inTestProcess(line)).toMatchObject({
      exit: 1,
      stdout: expect.stringMatching(expected),
    });
  });

  test('show_state and show_message replace repr where they work', async () => {
    const file = source(`
class Process(FloodSet):
    def show_state(self):
        return f"least {min(self.seen)}"
def show_message(message):
    return f"inverse {1 // min(message)}"`);
    const { stdout } = await inTestProcess(`run ${file} 01 -f 0 --trace`);
    expect(stdout).toMatch(/p0 +p1: \{0\} +p1: inverse 1 +0 +least 0/);
  });

  test('a counterexample says so if send changes the state', async () => {
    const file = source(`
class Process(FloodSet):
    def send(self, round, to):
        is_new, self.sent = getattr(self, "sent", 0) < round, round
        return self.seen if is_new else None`);
    expect((await inTestProcess(`refute ${file} -n 3 -f 1`)).stdout).toContain(
      'send changes the process',
    );
    const plain = (await inTestProcess(`refute ${running('pass')} -n 3 -f 1 -r 1`)).stdout;
    expect(plain).toMatch(/^refuted(?!.*send changes)/s);
  });
});
