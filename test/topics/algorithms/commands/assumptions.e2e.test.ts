import { expect, test, vi } from 'vitest';
import { floodset } from '../../../../src/topics/algorithms/algorithm/bundled/crash/floodset.js';
import type { TracedRound } from '../../../../src/topics/algorithms/engine/runtime/simulator/trace.js';
import { expectCorrect } from '../../../../src/topics/algorithms/library/expect-correct.js';
import { sameview } from '../../../app/cli/sameview.js';
import { sharedFolder, writerIn } from '../../../folder.js';
import { posixTest } from '../../../law.js';
import { inShell } from '../isolation/exec/commands.js';
import { searchInTestProcess } from '../isolation/in-test-process.js';

searchInTestProcess();

const folder = sharedFolder();
const write = writerIn(folder);

const source = (send: string) => `
const same = ((v) => v).bind(null);
export default {
  name: 'min', rounds: (n, f) => f + 1, init: (p, n, f, v) => v, send: ${send}, decide: (v) => v,
  receive: (v, round, inbox) => Math.min(v, ...inbox.map((it) => it.message)),
};`;
const plain = write('plain.mjs', source('(v) => v'));
const conditional = write('conditional.mjs', source('(v) => same(v)'));
const ASSUMPTION = 'same (a bound function) keeps no data between calls';

const refuting = (algorithm: string, options: string) =>
  sameview(['refute', algorithm, ...options.split(' ')]);

test('a "proven" verdict that rests on an assumption states it, and exits with 0', async () => {
  const { exit, stdout } = await refuting(conditional, '-n 3 -f 1');
  expect(stdout.split('\n').slice(0, 5)).toEqual([
    'proven: min satisfies agreement, validity and termination under 1 assumption',
    expect.stringMatching(/^This covers every execution/),
    expect.stringContaining(ASSUMPTION),
    'The input values are 0 and 1.',
    expect.stringMatching(/^Messages between correct processes always arrive/),
  ]);
  expect(exit).toBe(0);
});

test.each(['json', 'github', 'junit', 'sarif'])('%s reports list assumptions', async (reporter) => {
  const options = `-n 3 -f 1 --reporter ${reporter}`;
  expect((await refuting(conditional, options)).stdout).toContain(ASSUMPTION);
  const strict = await refuting(conditional, `${options} --unconditional`);
  expect(strict.stdout).toContain('because of --unconditional');
  expect(strict.exit).toBe(3);
});

test('an ordinary algorithm’s proof has no assumptions, even with forged messages', async () => {
  for (const [algorithm, options] of [
    [plain, '-n 3 -f 1'],
    ['phase-king', '-n 5 -f 1 --failures byzantine'],
  ] as const) {
    const { exit, stdout } = await refuting(algorithm, `${options} --json --unconditional`);
    expect(JSON.parse(stdout)).toMatchObject({ verdict: 'proven', assumptions: [] });
    expect(exit).toBe(0);
  }
});

test('expectCorrect warns if a proof needs an assumption, or fails on request', async () => {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => undefined);
  await expectCorrect(floodset, { n: 3, f: 1, unconditional: true });
  await expectCorrect(conditional, { n: 3, f: 1 });
  expect(warn.mock.calls).toEqual([[expect.stringContaining(ASSUMPTION)]]);
  warn.mockRestore();
  await expect(expectCorrect(conditional, { n: 3, f: 1, unconditional: true })).rejects.toThrow(
    'under 1 assumption',
  );
});

test('the verdict mentions an export that was not tested', async () => {
  const file = write(
    'two.mjs',
    `import it from './plain.mjs'; export default it; export const other = { ...it };`,
  );
  expect((await refuting(file, '-n 3 -f 1')).stdout).toContain(
    'Not tested: other in the same file',
  );
  expect((await refuting(`${file}#other`, '-n 3 -f 1')).stdout).not.toContain('Not tested');
});

posixTest.each(['refute floodset -n 3 -f 1', 'run floodset 011 -f 1'])(
  '"%s" mentions a local file with the name of the bundled algorithm',
  (command) => {
    write('floodset.py', '');
    expect(inShell(`sameview ${command}`, folder).output).toContain('write floodset.py');
  },
);

test('a trace marks the path from a forged message to the wrong decision', async () => {
  const options = '-f 1 --failures byzantine --trace --json'.split(' ');
  const marksIn = async (execution: string) => {
    const { trace } = JSON.parse((await sameview(['run', plain, execution, ...options])).stdout);
    return (trace as TracedRound[]).flatMap(({ round, steps }) =>
      steps.flatMap(({ process, marks }) => (marks ? [{ round, process, ...marks }] : [])),
    );
  };
  expect(await marksIn('1111 p0*1:p1=1')).toEqual([]);
  expect(await marksIn('1111 p0*1:p3=0')).toEqual([
    { round: 1, process: 0, sends: [3], receives: [], state: false, decides: false },
    { round: 1, process: 3, sends: [], receives: [0], state: true, decides: false },
    { round: 2, process: 1, sends: [], receives: [3], state: true, decides: true },
    { round: 2, process: 3, sends: [1], receives: [], state: false, decides: false },
  ]);
});

test('refute --trace prints the trace that the Reproduce line prints', async () => {
  const { stdout } = await refuting('floodset', '-n 4 -f 2 -r 2 --trace');
  const [, execution, options] = /Reproduce: sameview run floodset '(.*)' (.* --trace)/.exec(
    stdout,
  )!;
  const again = await sameview(['run', 'floodset', execution!, ...options!.split(' ')]);
  const traceIn = (text: string) => /Initial states.*led to the violation/s.exec(text)![0];
  expect(traceIn(stdout)).toBe(traceIn(again.stdout));
});

const late = write(
  'late.mjs',
  `export default {
    early: true, rounds: (n, f) => f + 1, init: (p, n, f, v) => [v, f + 1], send: ([v]) => v,
    receive: ([v, left], round, inbox) => [Math.min(v, ...inbox.map((it) => it.message)), left - 1],
    decide: ([v, left]) => (left === 0 ? v : undefined),
  };`,
);

test.each([
  ['early-floodset', '-n 4 -f 2', false],
  [late, '-n 4 -f 2 --property all', true],
  ['three-phase-commit', '-n 3 -f 1 --validity commit --property all', false],
  [late, '-n 4 -f 2 --agreement 2 --property all', false],
])(
  'the report for %s with %s cites the textbook early-stopping bound only if it applies (%s)',
  async (name, options, isShown) => {
    const { stdout } = await refuting(name, `${options} --exhaustive --why`);
    expect(stdout).toContain('last decision after');
    expect(stdout.includes('textbook bound')).toBe(isShown);
  },
);

test.each([
  ['floodset', []],
  [write('custom.mjs', source('(v) => v, properties: { never: () => false }')), ['never']],
])('the JSON setting lists the properties that "all" selects (%#)', async (algorithm, custom) => {
  const { stdout } = await refuting(algorithm, '-n 3 -f 1 --property all --json');
  const standard = ['agreement', 'validity', 'termination', 'uniform'];
  expect(JSON.parse(stdout).setting.properties).toEqual([...standard, ...custom]);
});
