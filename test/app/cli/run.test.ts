import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { ClosedPipe, Interrupted } from '../../../src/app/cli/io.js';
import { run } from '../../../src/app/cli/run.js';
import { PROGRAM } from '../../folder.js';
import { testIo, type World } from '../../io.js';
import { posixTest } from '../../law.js';
import { sameview } from './sameview.js';

/** The exit code of the second command in a pipeline. */
function pipeStatus(pipeline: string): number {
  const echo = `${pipeline}; echo ${'$'}{PIPESTATUS[1]}`;
  return Number(execFileSync('bash', ['-c', echo], { encoding: 'utf8' }));
}

const CHAIN = 'sameview/chain 1\nn=3 f=1 rounds=1\n000\n~p1 000 p0@1-p2\n';

test('help COMMAND equals COMMAND --help, for subcommands too', async () => {
  for (const command of ['check', 'recover cut'])
    expect(await sameview(`help ${command}`)).toEqual(await sameview(`${command} --help`));
});

test('prints its version, the Node version and the source commit', async () => {
  const { version } = JSON.parse(
    readFileSync(new URL('../../../package.json', import.meta.url), 'utf8'),
  );
  const origin = 'built from (commit [0-9a-f]{10,}(, with changes)?|source without git)';
  const text = new RegExp(`^sameview ${version}\\nNode ${process.versions.node}\\n${origin}\\n$`);
  for (const line of ['--version', '-v', 'version'])
    expect(await sameview(line)).toEqual({
      exit: 0,
      stdout: expect.stringMatching(text),
      stderr: '',
    });
});

test('lesson writes the same page as explore without arguments', async () => {
  expect(await sameview('lesson -o -')).toEqual(await sameview('explore -o -'));
});

test.each([
  ['help chekc', `unknown command 'chekc'\n  hint: did you mean "sameview check --help"?`],
  ['constructor name', "unknown command 'constructor'"],
  ['chek x', 'did you mean "sameview check x"?'],
  ['check', 'sameview: usage: nothing to check: pass a file, or -n and -f\n  hint: '],
  ['help nope', `unknown command 'nope'\n  hint: run "sameview --help"`],
  ['answer1.chain', 'no such command or file "answer1.chain"\n  hint: start with a command'],
  ['generate -n -3 -f 1', "argument '-3' is invalid. It must be at least 1."],
  ['generate -n 3 -f -1', "argument '-1' is invalid. It must be at least 0."],
])('the error for "%s" says what is wrong', async (line, words) => {
  const { exit, stderr } = await sameview(line);
  expect(exit).toBe(2);
  expect(stderr).toContain(words);
});

test.each([
  [{}, false],
  [{ stdoutIsTerminal: true }, true],
  [{ stdoutIsTerminal: true, env: { NO_COLOR: '1' } }, false],
  [{ stdoutIsTerminal: true, env: { NO_COLOR: '1', FORCE_COLOR: '1' } }, false],
  [{ stdoutIsTerminal: true, env: { NO_COLOR: '' } }, true],
  [{ stdoutIsTerminal: true, env: { TERM: 'dumb' } }, false],
  [{ env: { FORCE_COLOR: '1' } }, true],
  [{ stdoutIsTerminal: true, env: { FORCE_COLOR: '0' } }, false],
] as const)(
  'the environment %j determines whether output is coloured (%s)',
  async (world, coloured) => {
    const { stdout } = await sameview('check -', { stdin: CHAIN, ...world });
    expect(stdout.includes('\u001b[')).toBe(coloured);
  },
);

test('Ctrl-C exits with 130, and a closed pipe exits quietly with 0', async () => {
  const aborted = (reason: Error): World => ({ signal: AbortSignal.abort(reason) });
  expect(await sameview('generate -n 7 -f 5', aborted(new Interrupted()))).toMatchObject({
    exit: 130,
    stderr: '',
  });
  const closed = AbortSignal.abort(new ClosedPipe());
  expect(await sameview('generate -n 7 -f 5', { closed })).toMatchObject({ exit: 0, stderr: '' });
});

posixTest('the exit code gives the verdict even if standard output is closed', async () => {
  const closed = AbortSignal.abort(new ClosedPipe());
  const wrong = `${CHAIN}~p2 111\n`;
  expect((await sameview('check -', { stdin: wrong, closed })).exit).toBe(1);
  expect(
    pipeStatus(`printf '${wrong.replaceAll('\n', '\\n')}' | node '${PROGRAM}' check - | true`),
  ).toBe(1);
});

test.runIf(process.platform === 'linux')('a full disk is reported as such, not as a bug', () => {
  const result = spawnSync('bash', ['-c', `node '${PROGRAM}' generate -n 4 -f 2 > /dev/full`]);
  expect([result.status, String(result.stderr)]).toEqual([
    2,
    'sameview: file.unwritable: cannot write standard output: no space left on device\n',
  ]);
});

test('unreadable input is an error that gives the reason', async () => {
  const stdin = (async function* (): AsyncGenerator<Uint8Array> {
    yield Buffer.from('sameview/chain 1');
    throw new Error('the disk is gone');
  })();
  expect(await sameview('check -', { stdin })).toMatchObject({
    exit: 2,
    stderr: expect.stringContaining('the disk is gone'),
  });
});

test('an internal error exits with 70 and prints no stack trace', async () => {
  const io = testIo({ stdin: CHAIN });
  const broken = { ...io.stdout, write: () => Promise.reject(new TypeError('boom')) };
  expect(await run(['check', '-'], { ...io, stdout: broken })).toBe(70);
  expect(io.written.stderr).toMatch(
    /^sameview: internal error \(please report this bug\): boom\n$/,
  );
});
