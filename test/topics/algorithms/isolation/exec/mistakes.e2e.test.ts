import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { sameview } from '../../../../app/cli/sameview.js';
import { sharedFolder } from '../../../../folder.js';
import { posixTest } from '../../../../law.js';
import { searchInTestProcess } from '../in-test-process.js';
import { floodset, inShell, refuteProgram } from './commands.js';

const folder = sharedFolder();
const IMPATIENT = '-n 3 -f 1 --timeout 4';

test.concurrent.each([
  ['no-flush', 'probably forgot to flush', '> reset 0 3 1 [01]'],
  ['loop', 'did not finish its turn within 4 s', '> round 1'],
  ['flood-blank', 'blank lines in a row', '> round 1'],
])('a program that stalls (%s) is stopped, with the reason', async (mistake, reason, line) => {
  const { exit, output } = await refuteProgram(floodset(mistake), IMPATIENT);
  expect(output).toMatch(new RegExp(`algorithm.protocol: .*${reason}[\\s\\S]*${line}`));
  expect(exit).toBe(2);
});

/** A zombie has ended, but nothing may be there to collect it in a container. */
function isRunning(pid: string): boolean {
  return /^[^Z]/.test(inShell(`ps -o stat= -p ${pid}`, folder).output.trim());
}

posixTest.concurrent.for(['state', 'loop'])(
  'neither the program (%s) nor its child is left running',
  async (mistake, { expect }) => {
    const file = join(folder, `${mistake}.pids`);
    await refuteProgram(floodset(`${mistake} child "${file}"`), IMPATIENT);
    const pids = readFileSync(file, 'utf8').split(' ');
    expect(isRunning(String(process.pid))).toBe(true);
    await expect.poll(() => pids.filter(isRunning)).toEqual([]);
  },
);

test.each([
  ['exit', 'exited with code 0 before it finished its turn', 'keep reading commands'],
  ['crash', 'exited with code 7', 'from the program\\):\n +> reset 0 3 1 [01]\n[\\s\\S]*> round 1'],
  ['nonsense', '"Received a message!", which is not part', '< Received a message!'],
  ['version', 'protocol version 2', '< sameview 2'],
  ['no-greeting', 'first line is "rounds 2"', 'print "sameview 1" first'],
  ['no-rounds', 'did not say how many rounds', '"rounds 3"'],
  ['no-end', '"rounds" twice', 'finish each turn with "end"'],
  ['no-line-break', '"endrounds 2"', 'with a line break after it'],
  ['flood-lines', '"send all" twice', '< send all 0'],
  ['flood-line', 'a line of more than', 'end each line'],
])('a program’s protocol violation (%s) is explained', async (mistake, reason, detail) => {
  const { exit, output } = await refuteProgram(floodset(mistake));
  expect(output).toMatch(new RegExp(`algorithm.protocol: .*${reason}[\\s\\S]*${detail}`));
  expect(output.split('\n').length).toBeLessThan(30);
  expect(exit).toBe(2);
});

posixTest('a missing command is reported as such', async () => {
  const { exit, output } = await refuteProgram('./no-such-program');
  expect(output).toContain('algorithm.protocol: the shell could not find or start the command');
  expect(exit).toBe(2);
});

test('CRLF, blank lines, a byte order mark and debugging output are allowed', async () => {
  const { exit, output } = await refuteProgram(floodset('crlf bom debug'));
  expect(output).toMatch(
    /starting up[\s\S]*^proven: [\s\S]*assumes that the program is deterministic/m,
  );
  expect(exit).toBe(0);
});

test.each([
  ['uses random numbers', 'random'],
  ['keeps its state after a reset', 'no-clear'],
])('a program that %s gets no verdict', async (_, mistake) => {
  const { exit, output } = await refuteProgram(floodset(mistake));
  expect(output).toContain('algorithm.side-effect: the program gave two answers');
  expect(exit).toBe(2);
});

test('"run" reports no false violation for a program that never clears its state', async () => {
  // Every process would decide the 0 that is left over from asking for the number of rounds.
  const { stdout } = await sameview(['run', '--exec', floodset('no-clear'), '111', '-f1']);
  expect(stdout).toMatch(/^holds/);
});

test('the run command detects a program that uses random numbers', async () => {
  const { stderr } = await sameview(['run', '--exec', floodset('random'), '011', '-f1']);
  expect(stderr).toContain('algorithm.side-effect');
});

posixTest('"run" sends a number of protocol commands that is linear in the rounds', async () => {
  const log = join(folder, 'commands.log');
  const command = `tee -a "${log}" | ${floodset('')}`;
  const { stdout } = await sameview(['run', '--exec', command, '01', '-f1', '-r200']);
  expect(stdout).toMatch(/^holds/);
  expect(readFileSync(log, 'utf8').match(/^round/gm)!.length).toBeLessThan(2 * 200 * 6);
});

posixTest.each([
  ["printf 'sameview 1\\nsend all \\200\\n'; cat", 'bytes that are not valid UTF-8'],
  ['echo sameview 1; yes ""', 'blank lines in a row'],
])('the program %s gets a protocol error for printing %s', async (command, reason) => {
  const { exit, output } = await refuteProgram(command, '-n 3 -f 1');
  expect(output).toMatch(new RegExp(`algorithm.protocol: .*${reason}`));
  expect(exit).toBe(2);
});

describe('printed states and problems', () => {
  searchInTestProcess();

  test('the search merges the states that a program prints, and says it trusts them', async () => {
    const { output } = await refuteProgram(floodset('state'), '-n 3 -f 1 --why');
    expect(output).toMatch(/^proven: [\s\S]*its printed state is complete/);
    const unmerged = await refuteProgram(floodset(''), '-n 3 -f 1 --why');
    const statesIn = (text: string) => Number(/merged into (\d+) states/.exec(text)?.[1]);
    expect(statesIn(output)).toBeLessThan(statesIn(unmerged.output));
  });

  test('a wrong program that prints an incomplete state gets an error, not a proof', async () => {
    expect((await refuteProgram(floodset('hidden'))).output).toMatch(/^refuted: /);
    const { exit, output } = await refuteProgram(floodset('hidden state'));
    expect(output).toMatch(/the printed state is incomplete[\s\S]*reset .*\| round 2.*\n.*reset /);
    expect(exit).toBe(2);
  });

  test.each(['', ' --exhaustive', ' --random --seed 1'])(
    'a correct program that prints only part of its state is not refuted (-n 3 -f 1%s)',
    async (method) => {
      const { exit, output } = await refuteProgram(floodset('silent'), `-n 3 -f 1${method}`);
      expect(output).toContain('the printed state is incomplete');
      expect(exit).toBe(2);
    },
  );

  test('"valence" says that it trusts printed states, and rejects incomplete ones', async () => {
    const valence = (it: string) => sameview(['valence', '--exec', floodset(it), '-n3', '-f1']);
    expect((await valence('state')).stdout).toMatch(/011[\s\S]*its printed state is complete/);
    for (const it of ['hidden state', 'silent'])
      expect((await valence(it)).stderr).toContain('the printed state is incomplete');
  });

  test('a program is told the k of k-set agreement only if its greeting asks for it', async () => {
    const roundsOf = async (it: string) => {
      const { output } = await refuteProgram(floodset(it), '-n 2 -f 2 --agreement 2 --json');
      return JSON.parse(output).model.rounds;
    };
    expect([await roundsOf('problem state'), await roundsOf('state')]).toEqual([2, 3]);
  });
});

posixTest('the "Reproduce" line reproduces the violation', async () => {
  const found = await refuteProgram(floodset('state'), '-n 3 -f 1 -r 1');
  const [, line = ''] = /^Reproduce: (.*)/m.exec(found.output) ?? [];
  const [violation = 'none'] = /agreement: .*/.exec(found.output) ?? [];
  const { exit, output } = inShell(`${line} --trace`, folder);
  expect(output).toContain(violation);
  expect(exit).toBe(1);
});

posixTest('a program that starts slowly is told to raise the time limit', async () => {
  const { output } = await refuteProgram(`sleep 1.3; ${floodset('')}`, '-n 3 -f 1 --timeout 1');
  expect(output).toContain('raise --timeout');
});
