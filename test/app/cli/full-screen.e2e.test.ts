import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, type TestContext } from 'vitest';
import { PROGRAM, ROOT } from '../../folder.js';
import { posixTest } from '../../law.js';
import { tool } from '../../tool.js';

const LEFT = '\x1b[?25h\x1b[?1049l';
const EXPLORE = [PROGRAM, 'explore', '--terminal'];
const GENERATED = [...EXPLORE, '-n', '4', '-f', '2'];

type Steps = readonly (readonly [action: string, expected: string])[];

async function inTerminal(context: TestContext, argv: readonly string[], steps: Steps) {
  const { stdout } = await promisify(execFile)(
    tool('Python', context),
    [`${ROOT}test/app/cli/in-terminal.py`, JSON.stringify(steps), process.execPath, ...argv],
    { env: { ...process.env, TERM: 'xterm', NO_COLOR: '1' } },
  );
  const { output, exit, restored } = JSON.parse(stdout);
  return { exit, restored, output, after: output.split(LEFT).at(-1) };
}

posixTest('q restores the terminal, and prints the command for the last step', async (context) => {
  const result = await inTerminal(
    context,
    [...GENERATED, '--step', '6'],
    [
      ['\x1b[A', 'links 4..8'],
      ['resize', 'There is more'],
      ['q', LEFT],
    ],
  );
  const after = 'sameview explore --terminal --step 4..8 -n 4 -f 2\r\n<end>';
  expect(result).toMatchObject({ exit: 0, restored: true, after });
});

posixTest.for([
  ['Ctrl-C', '\x03', -2],
  ['SIGTERM', 'SIGTERM', -15],
] as const)(
  '%s restores the terminal, and ends with its signal',
  async ([, action, exit], context) => {
    const result = await inTerminal(context, GENERATED, [[action, LEFT]]);
    expect(result).toMatchObject({ exit, restored: true, after: '<end>' });
  },
);

posixTest('Ctrl-Z restores the terminal until the job continues', async (context) => {
  const result = await inTerminal(context, GENERATED, [
    ['\x1a', LEFT],
    ['fg', 'q quit'],
    [' ', 'link 1 of'],
    ['q', LEFT],
  ]);
  expect(result).toMatchObject({ exit: 0, restored: true });
});

posixTest('an internal error is reported on the restored terminal', async (context) => {
  const fault = `process.stdout.on('resize', () => { String.prototype.padEnd = undefined; })`;
  const argv = ['--import', `data:text/javascript,${fault}`, ...GENERATED];
  const result = await inTerminal(context, argv, [['resize', LEFT]]);
  expect(result).toMatchObject({
    exit: 70,
    restored: true,
    after: expect.stringContaining('internal error'),
  });
});

posixTest('control characters in a file’s name and comments stay text', async (context) => {
  const folder = mkdtempSync(join(tmpdir(), 'sameview-terminal-'));
  context.onTestFinished(() => rmSync(folder, { recursive: true }));
  const title = '\x1b]0;x\x07';
  const file = join(folder, `${title}.chain`);
  writeFileSync(file, `sameview/chain 1\nn=3 f=1\n000 # a${title}\n~ 100 # b${title}\n`);
  const { output } = await inTerminal(context, [...EXPLORE, file], [['q', LEFT]]);
  expect(output).toContain('␛]0;x␇.chain:4');
  expect(output).not.toContain('\x1b]');
});

posixTest(
  'closing the window ends the explorer with SIGHUP instead of aborting',
  async (context) => {
    const script = `import os, pty, sys
pid, terminal = pty.fork()
if pid == 0: os.execv(sys.argv[1], sys.argv[1:])
shown = b''
while b'quit' not in shown: shown += os.read(terminal, 65536)
os.close(terminal)
print(os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]))`;
    const words = ['-c', script, process.execPath, ...GENERATED];
    const env = { ...process.env, TERM: 'xterm' };
    expect((await promisify(execFile)(tool('Python', context), words, { env })).stdout).toBe(
      '-1\n',
    );
  },
);
