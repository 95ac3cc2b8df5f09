import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ALGORITHM_FAILURES } from '../../../../src/model/failures/failure-kinds.js';
import type { ForEachOption } from '../../../../src/topics/algorithms/algorithm/setting.js';
import { sameview } from '../../../app/cli/sameview.js';
import { sharedFolder, writerIn } from '../../../folder.js';
import { tool } from '../../../tool.js';
import { searchInTestProcess } from '../isolation/in-test-process.js';
import { algorithmFile } from './algorithm-files.js';

searchInTestProcess();

/** A folder whose name a shell would take apart. */
const folder = join(sharedFolder(), "it's a $(test) ");
algorithmFile(folder, 'own', "properties: { 'p0 decides\\n0': (it) => it.decisions[0] !== 1 }");

/** The words of a command line, as a shell takes them apart. */
function wordsOf(line: string): readonly string[] {
  const words = execFileSync('bash', ['-c', `printf '%s\\0' ${line}`], { encoding: 'utf8' });
  return words.split('\0').slice(0, -1);
}

test.each([
  ['floodset', '-n 4 -f 2 -r 2'],
  ['floodset', '-n 4 -f 2 -r 2 --failures general-omission'],
  ['early-floodset', '-n 3 -f 2 --exhaustive --property agreement --property uniform'],
  ['floodset', '-n 5 -f 2 -r 1 --agreement 2'],
  ['own-value', '-n 3 -f 1 --values 4 --random --seed 1'],
  ['floodset', '-n 3 -f 1 --validity commit --exhaustive'],
  ['early-count', '-n 3 -f 1 --problem trb'],
  ['own.mjs', '-n 3 -f 1'],
  ['own.mjs', '-n 3 -f 1 --exhaustive --property "p0 decides\n0"'],
])('the Reproduce line of refute %s %s violates the same property', async (name, options) => {
  const algorithm = name.endsWith('.mjs') ? join(folder, name) : name;
  const refuted = await sameview(['refute', algorithm, ...wordsOf(options)]);
  expect(refuted.exit).toBe(1);
  const [, line = ''] = /^Reproduce: sameview (.*)$/m.exec(refuted.stdout) ?? [];
  const again = await sameview(wordsOf(line));
  expect(again.exit).toBe(1);
  expect(again.stdout).toContain(brokenIn(refuted.stdout));
});

algorithmFile(
  folder,
  'coin',
  'init: (p, n, f, input, coin) => (coin < 0.2 ? p : 0) % 2, decide: (own) => own',
);
algorithmFile(
  folder,
  'adapts',
  `forProblem: ({ agreement }) => ({
    decide: (own) => { if (agreement > 1) throw new Error('k'); return own; } })`,
);

algorithmFile(folder, 'named', "decide: (own) => (own ? 'yes' : 'no')");

// With PYTHONHASHSEED=0, the order of the set does not depend on which name a process sees first.
writerIn(folder)(
  'ordered.py',
  `NAMES = ["retreat", "attack"]
class Process:
    def __init__(self, p, n, f, value): self.seen = {NAMES[value]}
    def send(self, round, to): return self.seen
    def receive(self, round, inbox):
        for names in inbox.values(): self.seen |= names
    def decide(self): return NAMES.index(list(self.seen)[0])
def rounds(n, f): return f + 1
`,
);

/** For each option, a command whose result depends on it. The compiler asks for new options. */
const NEEDS: ForEachOption<string> = {
  n: 'own-value -n 5 -f 1',
  f: 'floodset -n 4 -f 2 -r 2',
  rounds: 'floodset -n 3 -f 1 -r 1',
  failures: 'floodset -n 3 -f 1 --failures send-omission',
  forge: 'own-value -n 4 -f 1 --failures byzantine --forge malformed',
  signatures: 'lenient-dolev-strong -n 3 -f 1 --failures byzantine --signatures --validity sender',
  values: 'own-value -n 3 -f 1 --values 4 --agreement 2 --exhaustive',
  valueNames: 'named.mjs -n 3 -f 1 --value-names no,yes',
  agreement: 'adapts.mjs -n 3 -f 1 --agreement 2',
  validity: 'floodset -n 3 -f 1 --validity commit --exhaustive',
  properties: 'early-floodset -n 4 -f 2 --property uniform',
  uniform: 'early-floodset -n 4 -f 2 --uniform',
  deadline: 'early-floodset -n 3 -f 1 --deadline 1,1',
  coin: 'coin.mjs -n 3 -f 1 --property agreement',
  assumeStateless: 'own.mjs -n 3 -f 1 --assume-stateless',
  hashSeed: 'ordered.py -n 3 -f 1',
};

test.for([
  ...Object.entries(NEEDS),
  ...ALGORITHM_FAILURES.map((it) => [it, `own-value -n 3 -f 1 --failures ${it}`] as const),
  ...ALGORITHM_FAILURES.map(
    (it) => [it, `waits-for-all -n 4 -f 1 -r 1 --failures ${it} --property termination`] as const,
  ),
])(
  'the Reproduce line repeats a failure that depends on %s (refute %s)',
  async ([, line], context) => {
    const [name = '', ...options] = line.split(' ');
    if (name.endsWith('.py')) tool('Python', context);
    const { stdout } = await sameview([
      'refute',
      name.includes('.') ? join(folder, name) : name,
      ...options,
      '--json',
    ]);
    const first = JSON.parse(stdout);
    const command = first.again ?? /^Reproduce: (.*)$/m.exec(first.diagnostics[0].hint)![1];
    for (const flag of ['--assume-stateless', '--forge', '--signatures'])
      expect(command.includes(flag)).toBe(options.includes(flag));
    const again = JSON.parse((await sameview([...wordsOf(command).slice(1), '--json'])).stdout);
    if (first.verdict === 'invalid') return expect(again.diagnostics).toEqual(first.diagnostics);
    const { execution, decisions, violation } = first.shrunk;
    expect(again).toMatchObject({
      model: first.model,
      execution,
      decisions,
      violations: expect.arrayContaining([violation]),
    });
    expect([again.coin, again.problem.agreement, again.problem.validity]).toEqual([
      first.coin,
      first.problem.agreement,
      first.problem.validity,
    ]);
  },
);

/** The last line that says how a property breaks. */
function brokenIn(text: string): string | undefined {
  return text
    .split('\n')
    .findLast((line) =>
      /^ *(agreement|validity|integrity|termination|uniform agreement|"p0.*"): /.test(line),
    )
    ?.trim();
}

test('a Reproduce command that is too long to print is given in the JSON report', async () => {
  const line = 'refute floodset -n 21 -f 19 -r 19 --shrink 0';
  expect((await sameview(line)).stdout).toMatch(
    /^Reproduce: .*"shrunk.execution" field to\n {2}sameview run floodset - -f 19 -r 19 --trace$/m,
  );
  const { again } = JSON.parse((await sameview(`${line} --json`)).stdout);
  expect((await sameview(wordsOf(again.replace(/^sameview /, '')))).exit).toBe(1);
});

test('a hash seed for an algorithm that is not in Python gets a note', async () => {
  const { stderr } = await sameview('run floodset 001 -f 1 --hash-seed 2');
  expect(stderr).toContain('--hash-seed has no effect');
});
