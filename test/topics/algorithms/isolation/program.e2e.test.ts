import { expect, onTestFinished, test, vi } from 'vitest';
import { Program } from '../../../../src/topics/algorithms/isolation/external/program.js';
import { timeLimit } from '../../../../src/topics/algorithms/isolation/stopwatch.js';
import { ROOT } from '../../../folder.js';
import { WAIT } from '../../../wait.js';

/** Starts a program that repeats each line after the value of the variable GREETING. */
function greeter(greeting: string): Program {
  vi.stubEnv('GREETING', greeting);
  const code =
    "process.stdin.on('data', (it) => console.log(process.env.GREETING, String(it).trim()))";
  const program = new Program({ command: process.execPath, args: ['-e', code], cwd: ROOT });
  vi.unstubAllEnvs();
  onTestFinished(() => program.stop('process'));
  return program;
}

function reply(program: Program, line: string) {
  program.write(`${line}\n`);
  return program.read(timeLimit(WAIT.timeout));
}

test('each program gets the current environment, and outlives those that are stopped', () => {
  const [first, second] = [greeter('hello'), greeter('goodbye')];
  expect(reply(first, 'p0')).toEqual({ line: 'hello p0' });
  expect(reply(second, 'p1')).toEqual({ line: 'goodbye p1' });
  first.stop('process');
  expect(reply(second, 'p2')).toEqual({ line: 'goodbye p2' });
});
