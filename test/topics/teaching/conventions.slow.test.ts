import fc from 'fast-check';
import { expect, test } from 'vitest';
import { EXERCISE_NAMES } from '../../../src/topics/teaching/exercise-types.js';
import { draws, law } from '../../law.js';
import { graded } from './graded.js';

const MODEL = { n: 3, f: 1, rounds: 1 };
const PROOF = (await graded({}, 'generate -n 3 -f 1 --no-names')).stdout;
const EXECUTIONS = PROOF.match(/\b[01]{3}\b.*/g)!;
const WITNESSES: readonly string[] = PROOF.match(/(?<=^~)p\d/gm)!;

const fromOne = (text: string) => text.replace(/\bp(\d)/g, (_, p) => `p${Number(p) + 1}`);

function chain(executions: readonly string[], witnesses: readonly string[]): string {
  const lines = executions.map((it, i) => (i === 0 ? it : `~${witnesses[i - 1]} ${it}`));
  return `n=3 f=1\n${lines.join('\n')}\n`;
}

function bothWays(executions: readonly string[], witnesses: readonly string[]): [string, string] {
  return [chain(executions, witnesses), chain(executions.toReversed(), witnesses.toReversed())];
}

/** Grades each answer as one student's. */
function gradeAll(answers: readonly string[], part: object, options = '', fields = {}) {
  const parts = [{ name: 'proof', points: 100, model: MODEL, ...part }];
  const assignment = { format: 'sameview/assignment', version: 1, title: 'T', ...fields, parts };
  const files = answers.map((it, i) => [`in/s${i}/proof.chain`, `sameview/chain 1\n${it}`]);
  const tree = { 'hw.json': JSON.stringify(assignment), ...Object.fromEntries(files) };
  return graded(tree, `grade hw.json in ${options}`);
}

/** An open grade is null, and is never lower. */
function expectNoneLower(points: readonly (number | null)[], original: number | null): void {
  for (const it of points)
    expect(it ?? Number.POSITIVE_INFINITY).toBeGreaterThanOrEqual(original ?? 0);
}

const part = fc.record({
  partial: fc.boolean(),
  witnesses: fc.boolean(),
  problem: fc.constantFrom(undefined, 'consensus'),
  links: fc.constantFrom(undefined, 3),
});
const mistakes = fc.array(fc.tuple(fc.nat(WITNESSES.length - 1), fc.nat(2)), { maxLength: 2 });

law([part, mistakes, fc.constantFrom(0, 0, 1, 2)], { numRuns: draws(100) })(
  'a reversed chain gets the same grade, and a renumbered one no lower grade',
  async (fields, changes, dropped) => {
    const witnesses = changes.reduce((all, [i, p]) => all.with(i, `p${p}`), WITNESSES);
    const answers = bothWays(EXECUTIONS.slice(dropped), witnesses.slice(dropped));
    const all = [...answers, ...answers.map(fromOne)];
    const settled = await gradeAll(answers, fields, '--first-process 0');
    const [original = null, reversed] = settled.totals;
    expect(reversed).toBe(original);
    for (const options of ['', '--first 1'])
      expectNoneLower((await gradeAll(all, fields, options)).totals, original);
  },
);

law([part, fc.nat(WITNESSES.length - 1)], { numRuns: draws(100) })(
  'a chain with one false link is told about that link in either direction',
  async (fields, i) => {
    const [crashed] = /p\d(?=@)/.exec(EXECUTIONS[i]! + EXECUTIONS[i + 1])!;
    const { stdout } = await gradeAll(bothWays(EXECUTIONS, WITNESSES.with(i, crashed)), fields);
    expect(stdout).toMatch(new RegExp(`s0 .*link ${i + 1},.*\\n +s1 .*link ${15 - i},`));
  },
);

law([fc.nat(), fc.boolean(), fc.nat(3)], { numRuns: draws(16) })(
  'no exercise gives a renumbered answer a lower grade',
  async (seed, isPartial, spoiled) => {
    const sheet = `-n 4 -f 1 --exercises ${EXERCISE_NAMES} ${isPartial ? '--partial' : ''}`;
    const files: Record<string, string> = {};
    for (const first of [0, 1]) {
      const options = `--seed ${seed} --edition 2 ${sheet} --first ${first}`;
      const write = `worksheet ${options} --format form --solution`;
      const right = (await graded({}, write)).stdout.replace(/ first=1|^\d+ code.*| +#.*/gm, '');
      let links = 0;
      files[`in/right${first}/all.txt`] = right;
      files[`in/spoiled${first}/all.txt`] = right
        .replace(/~p\d/g, (it) => (links++ % 4 === spoiled ? `~p${first}` : it))
        .replace(/(?<=^\d+b: ).*/gm, '?');
    }
    const grade = async (options: string) =>
      (await graded(files, `grade ${seed} in --edition 2 ${sheet} ${options}`)).points;
    const original = await grade('--first-process 0');
    expect(original['right0']).toEqual(EXERCISE_NAMES.map(() => 1));
    for (const points of [await grade(''), await grade('--first 1')])
      for (const kind of ['right', 'spoiled'])
        for (const [i, it] of original[`${kind}0`]!.entries())
          expectNoneLower([points[`${kind}0`]![i]!, points[`${kind}1`]![i]!], it);
  },
);

/** A proof with definitions, in which `process` has the k-th input. */
function statements(process: string, heard: string, isReversed: boolean): string {
  const terms = 'C_{k-1} ~ A_{k,n} ≈ A_{k,0} ~ B_{k,0} ≈ B_{k,n} ~ C_k'.split(' ');
  return [
    'n=3 f=1',
    'C_k := 1^k 0^{n-k}',
    `A_{k,j} := C_{k-1} ${process}@1:${heard}`,
    `B_{k,j} := C_k ${process}@1:${heard}`,
    'A_{k,j} ~ A_{k,j+1}',
    'B_{k,j} ~ B_{k,j+1}',
    (isReversed ? terms.toReversed() : terms).join(' '),
  ].join('\n');
}

test.each([
  ['', [100, 100, null, null]],
  ['--first 1', [null, null, 100, 100]],
  [
    '--first 1 --first-process 1',
    [expect.not.toBeOneOf([100]), expect.not.toBeOneOf([100]), 100, 100],
  ],
])('statements follow the same rule with the options "%s"', async (options, totals) => {
  const answers = [
    ...[false, true].map((it) => statements('p_{k-1}', 'p_0..p_{j-1}', it)),
    ...[false, true].map((it) => statements('p_k', 'p_1..p_j', it)),
  ];
  expect((await gradeAll(answers, {}, options)).totals).toEqual(totals);
});

const FROM_ONE = fromOne(chain(EXECUTIONS, WITNESSES));

test.each([
  ['nothing', FROM_ONE, '', {}, null],
  ['--first 0', FROM_ONE, '--first 0', {}, null],
  ['first=0', FROM_ONE.replace('f=1', 'f=1 first=0'), '', {}, 0],
  ['--first-process 0', FROM_ONE, '--first-process 0', {}, 0],
  ['"first": 0', FROM_ONE, '', { first: 0 }, 0],
  ['"first": 1', FROM_ONE, '', { first: 1 }, 100],
])('only a stated numbering settles a grade: %s', async (_, text, options, fields, total) => {
  const { totals, stdout } = await gradeAll([text], {}, options, fields);
  expect(totals).toEqual([total]);
  expect(stdout.includes('--first 1 --first-process 1')).toBe(total === null);
});

test.each([
  ['', {}, 0],
  ['--first 1', {}, null],
  ['--first 1', { first: 0 }, 0],
  ['', { first: 1 }, 100],
])('ends that fit when counted from 1 with "%s" and %j earn %s', async (options, fields, total) => {
  const text = 'n=3 f=1 first=1\n000\n~p3 000 p1@1-p2\n';
  const ends = { from: 'α^0', to: '000 p1@1-p2' };
  expect((await gradeAll([text], ends, options, fields)).totals).toEqual([total]);
});

test.each([
  [{}, 93.33],
  [{ problem: 'consensus' }, 90.91],
])(
  'a reversed chain with one wrong link earns partial credit in a part with %j',
  async (fields, points) => {
    const answers = bothWays(EXECUTIONS, WITNESSES.with(0, 'p0'));
    expect((await gradeAll(answers, { partial: true, ...fields })).totals).toEqual([
      points,
      points,
    ]);
  },
);

test('a chain that stops halfway, or reverses the given ends, earns its share', async () => {
  const wrong = WITNESSES.with(0, 'p0').with(1, 'p0');
  const halves = [
    ...bothWays(EXECUTIONS.slice(0, 6), wrong.slice(0, 5)),
    ...bothWays(EXECUTIONS.slice(5), WITNESSES.slice(5)),
  ];
  expect((await gradeAll(halves, { partial: true })).totals).toEqual([20, 20, 66.67, 66.67]);
  const [, reversed] = bothWays(EXECUTIONS, wrong);
  for (const ends of [{ from: '000' }, { to: '111' }])
    expect((await gradeAll([reversed], { partial: true, claim: 'bound', ...ends })).totals).toEqual(
      [86.67],
    );
});

test('an open chain is not listed among the algorithms', async () => {
  const { stdout } = await gradeAll(bothWays(EXECUTIONS.slice(0, -1), WITNESSES.slice(0, -1)), {});
  expect(stdout).toMatch(/Chains that need review, by cause:\n +2×/);
  expect(stdout).not.toContain('Algorithms');
});

test('a remark that starts like a model is not part of the chain below it', async () => {
  const parts = ['one', 'two'].map((name) => ({ name, model: MODEL }));
  const assignment = { format: 'sameview/assignment', version: 1, title: 'T', parts };
  const proof = chain(EXECUTIONS, WITNESSES).replace('n=3 f=1\n', '');
  const text = `one:\nf=1 means that one process may crash.\n${proof}two:\nf=1 n=3\n${proof}`;
  const files = { 'hw.json': JSON.stringify(assignment), 'in/ada/all.txt': text };
  expect((await graded(files, 'grade hw.json in')).totals).toEqual([2]);
});
