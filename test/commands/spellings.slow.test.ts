import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { formatExecution } from '../../src/model/notation/notation.js';
import { readExecution } from '../../src/proof/read/execution.js';
import { once } from '../../src/support/collections/lazy.js';
import { bytesOf } from '../../src/support/input/bytes.js';
import { bundled } from '../../src/topics/algorithms/algorithm/bundled/bundled.js';
import { expectCorrect } from '../../src/topics/algorithms/library/expect-correct.js';
import { readRun } from '../../src/topics/algorithms/page/place.js';
import { always } from '../../src/topics/algorithms/testing.js';
import { readAssignment } from '../../src/topics/teaching/tasks/read-assignment.js';
import { sameview } from '../app/cli/sameview.js';
import { anyVariant, randomWalks } from '../arbitraries.js';
import { law } from '../law.js';
import { searchInTestProcess } from '../topics/algorithms/isolation/in-test-process.js';

searchInTestProcess();

const PLAIN = '1000 p1@1-p2,p3';
const MODEL = { n: 4, f: 1, rounds: 1 };
const SIZE = ['-n', '4', '-f', '1', '-r', '1'];

const SPELLINGS = [
  'α_2^1',
  'alpha^1 p1@1-p2,p3',
  'α^1 p1@1:p0',
  'α¹ p1@1:p0',
  '$\\alpha^{1}\\ p_1@1:p_0$',
  '1000 p1@1-p2..p3',
  '1000 p_1@1-p_2,p_3',
  '1000 p₁@1−p₂,p₃',
  '1000 p1@1-\\{p_2, \\dots, p_{n-1}\\}',
  '1^1 0^3 p1@1:p0',
  '1^f 0^{n-f} p_f@r:p0',
  ' 1000 P1@1:P0 ',
];

const run = async (args: readonly string[], stdin = '') => {
  const { exit, stdout, stderr } = await sameview(args, { stdin });
  expect(exit, stderr).toBeLessThan(2);
  // Titles and commands repeat the execution in some spelling, so only the rest is compared.
  return [exit, stdout.split('\n').filter((it) => !/^$|1000 p|α|│ p0,p1/.test(it))];
};

const CHAIN = `n=4 f=1\n1000 ~ 1000 p1@1-p3 ~ ${PLAIN}\n`;
const BARE = ['--format', 'mermaid'];

const assignment = (to: string) => ({
  format: 'sameview/assignment',
  version: 1,
  title: 'One',
  first: 0,
  parts: [{ name: 'one', model: MODEL, to }],
});

/** Everything that takes an execution, and what it makes of one. */
const PLACES: Record<string, (text: string) => unknown> = {
  'a chain file': (it) => run(['check', '-', '--to', PLAIN], `n=4 f=1\n1000 p1@1-p3\n~ ${it}\n`),
  'a chain in an argument': (it) => run(['check', `1000 p1@1-p3 ~ ${it}`, '--to', PLAIN, ...SIZE]),
  'a simplex': (it) =>
    run(['check', '-'], `sameview/simplices 1\nn=4 f=1 rounds=1 agreement=1\np0,p1 ${it}\n`),
  view: (it) => run(['view', it, ...SIZE]),
  similar: (it) => run(['similar', '1000 p1@1-p3', it, '--json', ...SIZE]),
  draw: (it) => run(['draw', it, '1000 # other', ...SIZE, ...BARE]),
  'draw --at in a file': (it) => run(['draw', '-', '--at', it], CHAIN),
  'draw --at in a generated chain': (it) => run(['draw', '--at', it, ...SIZE]),
  run: (it) => run(['run', 'floodset', it, '--reporter', 'json', ...SIZE]),
  valence: (it) => run(['valence', 'floodset', it, ...SIZE]),
  'check --from': (it) => run(['check', '-', '--from', it], `n=4 f=1\n${PLAIN} ~ 1000 p1@1\n`),
  'check --to': (it) => run(['check', '-', '--to', it], CHAIN),
  'generate --between': (it) => run(['generate', ...SIZE, '--between', '1000', it]),
  'explore --run': (it) =>
    run(['explore', '--algorithm', 'floodset', ...SIZE, '--run', it, '-o', '-']),
  'an assignment': async (it) => {
    const file = await readAssignment([bytesOf(JSON.stringify(assignment(it)))]);
    return 'tasks' in file ? file.tasks.map((task) => task.kind === 'part' && task.part) : file;
  },
  "an algorithm's page": (it) => readRun(it, MODEL, {}),
  expectCorrect: (it) =>
    expectCorrect(bundled.get('floodset')!, {
      ...MODEL,
      execution: it,
      checks: [always('never', () => false)],
    }).catch((error) => error.counterexample ?? Promise.reject(error)),
};

describe.each(Object.entries(PLACES))('%s', (_, read) => {
  const expected = once(async () => read(PLAIN));

  test.each(SPELLINGS)('takes %s for its plain notation', async (spelling) => {
    expect(await read(spelling)).toEqual(await expected());
  });
});

test.each([
  [['view', 'α^1 p1@1'], /α\^1 p1@1 requires -n/],
  [['view', '1^n'], /requires -n/],
  [['view', '0000 p_f@1'], /requires -f/],
  [['run', 'floodset', '0000 p1@r', '-f', '1'], /requires -r/],
  [['view', 'α^i p1@1', '-n', '4'], /the variable i in α\^i p1@1 has no value/],
  [['draw', '0000 p_k@1'], /the variable k/],
  [['view', 'A_1', '-n', '4'], /A_1 is not defined/],
  [['view', '1^2 0^2', '-n', '5'], /4 inputs for n=5/],
  [['view', '1^2 0^2 p_7@1-p_0..p_1'], /1:11: execution.process-range/],
  [['view', '$0000\\ p_7@1$'], /1:8: execution.process-range/],
])('%j says why it has no execution', async (args, words) => {
  const { exit, stderr } = await sameview(args);
  expect(stderr).toMatch(words);
  expect(exit).toBe(2);
});

test('the number of processes may come from runs, in another argument too', async () => {
  const { stdout } = await sameview(['similar', 'α^2', '1^2 0^3 p0@1-p4', '--json']);
  expect(JSON.parse(stdout)).toMatchObject({ similar: true, model: { n: 5 } });
});

law([randomWalks(anyVariant), fc.nat()])(
  'plain notation means the same if a run makes it a pattern',
  ({ model, steps }, index) => {
    const plain = formatExecution(steps[index % steps.length]!.execution);
    // A pattern leaves out a loss of no messages.
    fc.pre(!/\/\d+-(?!p)/.test(plain));
    const read = readExecution(`0^0 ${plain}`, { model });
    expect(read.kind === 'execution' && formatExecution(read.execution)).toBe(plain);
  },
);
