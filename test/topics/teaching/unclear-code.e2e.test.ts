import { expect, test } from 'vitest';
import { expectCorrect } from '../../../src/topics/algorithms/library/expect-correct.js';
import { sameview } from '../../app/cli/sameview.js';
import { sharedFolder, writerIn } from '../../folder.js';
import { tool } from '../../tool.js';

const [course, answers] = [sharedFolder(), sharedFolder()];

const python = (receive: string, more = '') => `import copy
class Process:
    def __init__(self, p, n, f, value): self.low = value
    def send(self, round, to): return self.low
    def receive(self, round, inbox): ${receive}
    def decide(self): return self.low
def rounds(n, f): return f + 1
${more}`;
const javascript = (fields: string, more = '') => `export default {
  rounds: (n, f) => f + 1,
  init: (p, n, f, value) => value,
  send: (low) => low,
  receive: (low, round, inbox) => Math.min(low, ...inbox.map((it) => it.message)),
  decide: (low) => low,
  ${fields}
};
${more}`;
const FLOOD = 'self.low = min([self.low, *inbox.values()])';
const QUIET = 'class Quiet(Process):\n    def send(self, round, to): pass';
const MISPLACED = 'export const early = true;';

/** Each student's file, and a pattern for the line with the grade. */
const STUDENTS: Record<string, [string, string, string]> = {
  right: ['py', python(FLOOD), 'right'],
  wrong: ['py', python('pass'), 'wrong'],
  'wrong-subclass': ['py', python('pass', QUIET), 'wrong'],
  subclass: ['py', python(FLOOD, QUIET), 'open.*also defines Quiet'],
  'right-early': ['py', python(FLOOD, 'EARLY = True'), 'open.*EARLY'],
  'throws-early': ['py', python('1 / 0', 'EARLY = True'), 'open.*ZeroDivision.*EARLY'],
  returns: ['py', python('return copy.copy(self)'), 'open.*receive returns'],
  'slow-early': ['mjs', javascript('rounds: () => 9', MISPLACED), 'open.*9 rounds.*early'],
  promise: ['mjs', javascript('send: (low) => Promise.resolve(low)'), 'open.*promise'],
  'async-rounds': ['mjs', javascript('rounds: async () => 2'), 'open.*rounds is async'],
  coin: ['mjs', javascript('init: (p, n, f, value, all) => [...all]'), 'open.*fifth parameter'],
};

test('a grade is only final if the code that was tested is what the student meant', async (t) => {
  tool('Python', t);
  const parts = [{ name: 'agree', algorithm: { tests: [{ n: 3, f: 1, maxRounds: 2 }] } }];
  const assignment = { format: 'sameview/assignment', version: 1, title: 'T', parts };
  const sheet = writerIn(course)('hw.json', JSON.stringify(assignment));
  for (const [student, [extension, code]] of Object.entries(STUDENTS))
    writerIn(answers)(`${student}/agree.${extension}`, code);

  const { stdout } = await sameview(['grade', sheet, answers, '--trust']);
  for (const [student, [, , grade]] of Object.entries(STUDENTS))
    expect.soft(stdout).toMatch(new RegExp(`^ *${student} +agree +${grade}`, 'm'));
});

test('refute, run and expectCorrect reject code without an effect, with a remedy', async () => {
  const file = writerIn(course)('early.mjs', javascript('', MISPLACED));
  const error = /the export early is not the setting "early".*hint: put/s;
  for (const line of ['refute -n 3 -f 1', 'run 011 -f 1']) {
    const [command = '', ...options] = line.split(' ');
    const { exit, stdout, stderr } = await sameview([command, file, ...options]);
    expect(stdout + stderr).toMatch(error);
    expect(exit).toBe(2);
  }

  await expect(expectCorrect(file, { n: 3, f: 1 })).rejects.toThrow(error);
});
