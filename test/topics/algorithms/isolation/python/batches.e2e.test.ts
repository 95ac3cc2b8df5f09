import { expect, test } from 'vitest';
import { sameview } from '../../../../app/cli/sameview.js';
import { thoroughTest } from '../../../../law.js';
import { needsPython, pythonFolder } from './python.js';

/* A search sends its steps to Python in batches, which must not blur where something went wrong. */

needsPython();
const { folder, source } = pythonFolder();

/** FloodSet with a statement that only runs after a history that no sampled execution has. */
const rarely = (method: 'send' | 'receive' | 'decide', statement: string) =>
  source(`
import os, time
class Process(FloodSet):
    def __init__(self, p, n, f, value):
        super().__init__(p, n, f, value)
        self.past = (p, value)
    def trap(self, method):
        if method == "${method}" and self.past[:4] == (2, 0, (0, 3), (3,)):
            ${statement}
    def send(self, round, to):
        self.trap("send")
        return super().send(round, to)
    def receive(self, round, inbox):
        super().receive(round, inbox)
        self.past += (tuple(inbox),) if round < 3 else ()
        self.trap("receive")
    def decide(self):
        self.trap("decide")
        return super().decide()`);

const refuting = (file: string, options = '') =>
  sameview([
    'refute',
    `${folder}/${file.split('/').at(-1)}`,
    ...`-n 4 -f 2 --exhaustive ${options}`.trim().split(' '),
  ]);

const WHERE = {
  send: 'send for p2 in round 3',
  receive: 'receive for p2 in round 2',
  decide: 'decide for p2 in round 3',
};

test.each([
  ['receive', 'while True: pass', 'algorithm.time', 'exceeded the time limit'],
  ['decide', 'sum(range(10**15))', 'algorithm.time', 'exceeded the time limit'],
  ['send', 'os._exit(7)', 'algorithm.exited', 'terminated'],
  ['decide', 'os._exit(7)', 'algorithm.exited', 'terminated'],
] as const)(
  'the error names %s if "%s" stops that method in the middle of a batch of calls',
  async (method, statement, code, words) => {
    const { exit, stderr } = await refuting(rarely(method, statement), '--timeout 1');
    // The message names no execution, so it was not one of the sampled ones.
    expect(stderr).toContain(`${code}: ${WHERE[method]} ${words}`);
    expect(exit).toBe(2);
  },
);

test.each(['send', 'receive', 'decide'] as const)(
  'an exception in %s is reported with its execution and source line',
  async (method) => {
    const { stderr } = await refuting(rarely(method, 'raise KeyError(5)'));
    expect(stderr).toContain(`${WHERE[method]} threw KeyError: 5 in execution`);
    expect(stderr).toMatch(/9 │ +raise KeyError.*at trap /s);
  },
);

test.each(['send', 'receive', 'decide'] as const)(
  'the error names %s if that method changes a global variable',
  async (method) => {
    const { stderr } = await refuting(rarely(method, 'globals()["rounds"] = None'));
    expect(stderr).toContain(`algorithm.side-effect: ${method} changes the global variable rounds`);
  },
);

thoroughTest('the time limit applies to each call, and not to a batch of them', async () => {
  const file = source(`
import time
class Process(FloodSet):
    def __init__(self, p, n, f, value):
        super().__init__(p, n, f, value)
        self.slow = p == 0
    def receive(self, round, inbox):
        super().receive(round, inbox)
        if self.slow and round == 2 and len(inbox) == 1 and 3 in inbox: time.sleep(0.15)
        self.first = tuple(inbox) if round == 1 else self.first`);
  expect((await refuting(file, '--timeout 1')).stdout).toMatch(/^proven/);
});
