import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, onTestFinished, test } from 'vitest';
import { loadAlgorithm } from '../../../../src/topics/algorithms/isolation/load/load.js';
import { expectCorrect } from '../../../../src/topics/algorithms/library/expect-correct.js';
import { emptyFolder, PROGRAM, ROOT, writerIn } from '../../../folder.js';
import { tool } from '../../../tool.js';
import { MINIMUM_IN_PYTHON, minimumProgram } from '../isolation/minimum.js';

const folder = emptyFolder();
const write = writerIn(folder);
const SIZE = { n: 3, f: 1 };
const LIBRARY = pathToFileURL(`${ROOT}dist/topics/algorithms/index.js`);
const PYTHON = `${MINIMUM_IN_PYTHON}\ndef rounds(n, f): return f + 1`;

test('expectCorrect takes the URL of a Python class', async (context) => {
  tool('Python', context);
  const url = `${pathToFileURL(write('my sét.py', PYTHON))}#Process`;
  await expect(expectCorrect(url, { ...SIZE, rounds: 1 })).rejects.toThrow('violates agreement');
});

test('expectCorrect takes a command, or the algorithm loaded from it', async () => {
  const reference = `exec:node "${write('mine.cjs', minimumProgram(2))}"`;
  await expectCorrect(reference, SIZE);
  const { algorithm } = Object(await loadAlgorithm(reference, folder));
  await expectCorrect(algorithm, SIZE);
  const checks = [{ kind: 'always', name: 'any', holds: () => true }] as const;
  for (const subject of [algorithm, reference, 'mine.py'])
    await expect(expectCorrect(subject, { ...SIZE, checks })).rejects.toThrow('cannot read the');
});

describe.skipIf(process.platform !== 'linux')('no process is left behind', () => {
  /** A shell whose child ignores its input. */
  const STUCK = 'sleep 100 & echo $! > pid; wait';
  const loading = (reference: string) => [
    '--input-type=module',
    '-e',
    `import { loadAlgorithm, refute } from '${LIBRARY}';
    const { algorithm } = await loadAlgorithm('${reference}', '.');
    console.log(refute(algorithm, { n: 3, f: 1 }).kind);`,
  ];

  function node(args: readonly string[]) {
    const child = spawn(process.execPath, args, { cwd: folder });
    onTestFinished(() => void child.kill('SIGKILL'));
    return child;
  }

  async function startedProcess(): Promise<number> {
    const file = join(folder, 'pid');
    const pid = () => (existsSync(file) ? Number(readFileSync(file, 'utf8')) : 0);
    await expect.poll(pid).toBeGreaterThan(0);
    return pid();
  }

  /** A zombie has no command line. */
  function isRunning(pid: number): boolean {
    try {
      return readFileSync(`/proc/${pid}/cmdline`).length > 0;
    } catch {
      return false;
    }
  }

  const expectEnd = (pid: number) => expect.poll(() => isRunning(pid)).toBe(false);

  test('after a script that tests a Python algorithm exits', async (context) => {
    tool('Python', context);
    write('mine.py', `${PYTHON}\nimport os\nopen("pid", "w").write(str(os.getpid()))`);
    const child = node(loading('mine.py'));
    const [output, exit] = await Promise.all([child.stdout.toArray(), once(child, 'exit')]);
    expect([output.join(''), exit]).toEqual(['proven\n', [0, null]]);
    await expectEnd(await startedProcess());
  });

  const command = [PROGRAM, 'refute', '--exec', STUCK, '-n', '3', '-f', '1'];
  test.each([
    ['SIGINT', 'sameview', command],
    ['SIGKILL', 'sameview', command],
    ['SIGKILL', 'a script', loading(`exec:${STUCK}`)],
  ] as const)('after the signal %s is sent to %s', async (signal, _, args) => {
    const child = node(args);
    const pid = await startedProcess();
    child.kill(signal);
    await expectEnd(pid);
  });

  test('after SIGKILL to a script whose program has only just started', async () => {
    const child = node(loading(`exec:${STUCK.replace('wait', 'kill -s KILL $PPID; wait')}`));
    expect(await once(child, 'exit')).toEqual([null, 'SIGKILL']);
    await expectEnd(await startedProcess());
  });

  test('after an abort signal', async () => {
    const abort = new AbortController();
    const reference = `exec:cd '${folder}'; ${STUCK}`;
    const checked = expectCorrect(reference, { ...SIZE, signal: abort.signal });
    const pid = await startedProcess();
    abort.abort(new Error('enough'));
    await expect(checked).rejects.toThrow('enough');
    await expectEnd(pid);
  });
});
