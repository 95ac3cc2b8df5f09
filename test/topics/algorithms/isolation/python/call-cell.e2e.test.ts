import { readdirSync } from 'node:fs';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { DEFAULT_OPTIONS } from '../../../../../src/topics/algorithms/isolation/external/options.js';
import { processHost } from '../../../../../src/topics/algorithms/isolation/external/python-process.js';
import { PythonSession } from '../../../../../src/topics/algorithms/isolation/external/python-session.js';
import { emptyFolder } from '../../../../folder.js';
import { needsPython, pythonFolder } from './python.js';

needsPython();
const { folder, source } = pythonFolder();
const temporary = emptyFolder();
afterEach(() => void vi.unstubAllEnvs());

const FATAL_CALL = 500;

/** Starts Python. The result sends it a batch of calls, and adds the reported ones to `calls`. */
function start(temporaryFolder: string, calls: number[]): (length: number) => void {
  const file = source(`
import os
class Process(FloodSet):
    def send(self, round, to):
        if to == ${FATAL_CALL}: os._exit(7)`);
  vi.stubEnv('TMPDIR', temporaryFolder);
  const session = new PythonSession(processHost(folder, DEFAULT_OPTIONS), DEFAULT_OPTIONS);
  onTestFinished(() => session.stop());
  session.request(['load', file, null]);
  session.request(['prepare', true]);
  const state = session.request(['init', { k: 1, values: 2 }, 0, 3, 1, 0]);
  return (length) => {
    const steps = Array.from({ length }, (_, to) => [state, to]);
    session.request(['send_all', 1, steps], (call) => calls.push(call));
  };
}

test('the call that ends Python is known without reporting each call, and no file is left', () => {
  const calls: number[] = [];
  const send = start(temporary, calls);
  expect(() => send(2 * FATAL_CALL)).toThrow();
  expect(calls.at(-1)).toBe(FATAL_CALL);
  expect(calls.length).toBeLessThan(FATAL_CALL);
  expect(readdirSync(temporary)).toEqual([]);
});

test('a batch does not report a call of the previous batch', () => {
  const calls: number[] = [];
  const send = start(temporary, calls);
  send(3);
  calls.length = 0;
  send(0);
  expect(calls).toEqual([]);
});

test.each([
  ['there is no temporary folder', `${temporary}/missing`],
  // Python runs in another folder, where this path leads nowhere.
  ['Python cannot see the temporary folder', 'node_modules'],
])('each call is reported if %s', (_, temporaryFolder) => {
  const calls: number[] = [];
  start(temporaryFolder, calls)(4);
  expect(calls).toEqual([0, 1, 2, 3]);
});
