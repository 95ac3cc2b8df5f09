import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Execution, Model } from '../../../../src/kernel/index.js';
import { DIFFICULTIES } from '../../../../src/topics/teaching/exercise.js';
import {
  DEFAULT_EXERCISES,
  EXERCISE_NAMES,
  SUBJECTS,
} from '../../../../src/topics/teaching/exercise-types.js';
import { executionsBetween } from '../../../../src/topics/teaching/exercises/executions-between.js';
import { worded } from '../../../../src/topics/teaching/prose.js';
import { draws, law, slowLaw, slowTest } from '../../../law.js';
import { isCorrect, isDelivered, Names, viewsOf } from '../../../oracle/views.js';
import { graded } from '../graded.js';
import { worksheet } from '../one-size.js';

const SMALLEST = { n: 4, f: 2, rounds: 2 };

const models = fc
  .record({ rounds: fc.integer({ min: 2, max: 4 }), spareF: fc.nat(1), spareN: fc.nat(2) })
  .map(({ rounds, spareF, spareN }) => ({ n: rounds + 2 + spareN, f: rounds + spareF, rounds }));

const range = (length: number) => [...Array(length).keys()];

function witnessesOf({ n, rounds }: Model, a: Execution, b: Execution) {
  const names = new Names();
  const [first, second] = [a, b].map((execution) => viewsOf(execution, rounds, names)[rounds]);
  return range(n).filter((p) => isCorrect(a, p) && isCorrect(b, p) && first?.[p] === second?.[p]);
}

/** The four executions of the key for paper. */
function solutionFor(model: Model, seed: number, options = {}) {
  const [exercise] = worksheet(model, seed, { names: ['detour'], ...options }).exercises;
  const tasks = exercise?.onPaper?.({ isSolved: true, names: {} }) ?? [];
  return tasks.flatMap(({ solution = [] }) => solution) as [
    Execution,
    Execution,
    Execution,
    Execution,
  ];
}

/** Counts the messages between processes that are correct in `a` which only one execution has. */
function countChanges({ n, rounds }: Model, a: Execution, b: Execution) {
  const receivers = range(n).filter((p) => isCorrect(a, p));
  const slots = range(rounds).flatMap((k) =>
    range(n).flatMap((from) => receivers.map((to) => [from, to, k + 1] as const)),
  );
  return slots.filter(
    (slot) => slot[0] !== slot[1] && isDelivered(a, ...slot) !== isDelivered(b, ...slot),
  ).length;
}

slowLaw([models, fc.nat(), fc.constantFrom(...DIFFICULTIES)], { numRuns: draws(300) })(
  'the ends differ in one message and have no witness, and each link of the key has one',
  (model, seed, difficulty) => {
    const [a, b, c, d] = solutionFor(model, seed, { difficulty });
    expect(countChanges(model, a, d)).toBe(1);
    expect(witnessesOf(model, a, d)).toEqual([]);

    for (const [before, after] of [
      [a, b],
      [b, c],
      [c, d],
    ] as const) {
      expect(witnessesOf(model, before, after)).not.toEqual([]);
      expect(after.crashes.length).toBeLessThanOrEqual(model.f);
    }
  },
);

/** The processes and rounds that a sentence names, in its order. */
function numbersIn(text: string, sentence: string): number[] {
  const match = new RegExp(sentence.replaceAll('#', '(\\d+)')).exec(text);
  expect(match, sentence).not.toBeNull();
  return match?.slice(1).map(Number) ?? [];
}

law([models, fc.nat()], { numRuns: draws(100) })(
  'what the key says about who notices a change agrees with the views',
  (model, seed) => {
    const [exercise] = worksheet(model, seed, { names: ['detour'] }).exercises;
    const key = (exercise?.onPaper?.({ isSolved: true, names: {} }) ?? [])
      .flatMap(({ key = [], credit = '' }) => [...key, credit])
      .map((wording) => worded(wording, {}))
      .join(' ');
    const [a, b, c, d] = solutionFor(model, seed);
    const noticing = (first: Execution, second: Execution, round: number) => {
      const names = new Names();
      const [x, y] = [first, second].map((it) => viewsOf(it, model.rounds, names)[round]);
      return range(model.n).filter((p) => p !== sender && x?.[p] !== y?.[p]);
    };

    const [receiver = -1, sender = -1, round = -1, next = -1] = numbersIn(
      key,
      "p# receives p#'s round-# message only in A. In round #, .* so they notice the difference",
    );
    expect(noticing(a, d, round)).toEqual([receiver]);
    expect(noticing(a, d, next)).toHaveLength(model.n - 1);

    const [witness = -1, ...change] = numbersIn(
      key,
      "A ∼ B holds for p#, because the only change is that p#'s round-# message to p# is lost",
    );
    const bystander = change[2];
    expect(change).toEqual([receiver, next, bystander]);
    expect(noticing(a, b, next).filter((p) => p !== receiver)).toEqual([bystander]);
    expect(witnessesOf(model, a, b)).toContain(witness);

    expect(
      numbersIn(
        key,
        "B ∼ C holds for p#, because the only change is that p#'s round-# message to p# is " +
          'lost. p# reports that to p# in round #, but does not reach p#',
      ),
    ).toEqual([bystander, sender, round, receiver, receiver, witness, next, bystander]);
    expect(noticing(b, c, round)).toEqual([receiver]);
    expect(noticing(b, c, next)).toContain(witness);
    expect(witnessesOf(model, b, c)).toEqual([bystander]);

    expect(numbersIn(key, 'C ∼ D holds for p#')).toEqual([witness]);
    expect(noticing(c, d, next).filter((p) => p !== receiver)).toEqual([bystander]);

    // Two equal drawings would otherwise earn this link.
    expect(
      numbersIn(
        key,
        "B ∼ C counts only if p#'s round-# message to p# arrives in B and is lost in C",
      ),
    ).toEqual([sender, round, receiver]);
    expect([b, c].map((it) => isDelivered(it, sender, receiver, round))).toEqual([true, false]);
  },
);

test('no single execution connects the ends', () => {
  const [a, , , d] = solutionFor(SMALLEST, 1);
  expect(executionsBetween(SMALLEST, a, d)).toEqual([]);
});

test('no subject and no default includes it, so handed-out worksheets stay the same', () => {
  const included = [...Object.values(SUBJECTS).flat(), ...DEFAULT_EXERCISES];
  expect(EXERCISE_NAMES.filter((name) => !included.includes(name))).toEqual(['detour']);
});

test.each([
  ['detour', 'n=4 f=2 rounds=2'],
  ['detour -n 3', 'n=4 f=2 rounds=2'],
  ['detour -n 6 -f 3 -r 1', 'n=6 f=2 rounds=2'],
  ['detour:f=3', 'n=5 f=3 rounds=3'],
  ['detour:rounds=3', 'n=5 f=3 rounds=3'],
  ['detour:f=3:rounds=2', 'n=5 f=3 rounds=2'],
  ['detour:n=7 -n 3', 'n=7 f=2 rounds=2'],
])('--exercises %s has the size %s', async (options, size) => {
  const { stdout } = await graded(
    {},
    `worksheet --seed 1 --edition 4 --format form --exercises ${options}`,
  );
  expect(stdout).toContain(`\n${size}\n`);
});

test.each(['n=3', 'f=1', 'rounds=1', 'n=4:f=3', 'f=2:rounds=3'])(
  'the size %s is rejected, because it has no detour',
  async (size) => {
    const { exit, stderr } = await graded(
      {},
      `worksheet --seed 1 --edition 4 --exercises detour:${size}`,
    );
    expect(exit).toBe(2);
    expect(stderr).toContain('exercise 1: a detour needs crash failures and 2 ≤ rounds');
  },
);

test('only paper asks why the ends have no witness, and only its key says so', async () => {
  const printed = async (options: string) =>
    (await graded({}, `worksheet --seed 1 --edition 4 --exercises detour --format html ${options}`))
      .stdout;
  const question = 'Why do A and D have no witness?';
  const answer = 'so they notice the difference too';

  expect(await printed('')).not.toContain(question);
  expect(await printed('--answers paper')).toContain(question);
  expect(await printed('--answers paper')).not.toContain(answer);
  expect(await printed('--answers paper --solution')).toContain(answer);
});

/** Changes the four lines of a model solution, and says what the result earns out of 6 points. */
const ANSWERS: readonly (readonly [number, (lines: readonly string[]) => readonly unknown[]])[] = [
  [6, (lines) => lines],
  // A padded answer goes back and forth on its way.
  [6, ([a, b, c, d]) => [a, b, `${signOf(b)} ${a}`, b, c, d]],
  [6, ([a, b, c, d]) => [bare(d), swap(d, c), swap(c, b), `${signOf(b)} ${a}`]],
  [4, ([a, b, c, d]) => [a, b, swap(b, c), d]],
  [2, ([a, b, , d]) => [a, b, '~p? ?', d]],
  [0, ([a, , , d]) => [a, d]],
  // Links that repeat an execution are no progress.
  [0, ([a, , , d]) => [a, `${signOf(d)} ${a}`, `${signOf(d)} ${a}`, d]],
  [0, ([a, , , d]) => [a, `≈ ${bare(d)}`]],
];

const signOf = (line = '') => line.split(' ')[0];
const bare = (line = '') => line.replace(/^~\S* /, '');
const swap = (signed = '', line = '') => `${signOf(signed)} ${bare(line)}`;

slowTest('a class of 30 variants is graded by its links', async () => {
  const students = range(30).map((i) => `s${String(i).padStart(2, '0')}`);
  const roster = { 'class.csv': `name\n${students.join('\n')}\n` };
  const sheet = '--edition 4 --exercises detour --roster class.csv --partial --points 6';
  const { written, text } = await graded(
    roster,
    `worksheet --seed 3 ${sheet} --format form --split in --solution`,
  );

  const paths = Object.keys(written).filter((path) => path.startsWith('in/'));
  const chains = paths.toSorted().map((path) => text(path).match(/^(?:~p\d )?[01]{4} .*/gm) ?? []);
  expect(new Set(chains.map((lines) => `${lines[0]} ${bare(lines[3])}`)).size).toBe(30);
  expect(new Set(chains.map((lines) => lines[0]?.slice(5))).size).toBe(4);

  const answerOf = (i: number) => ANSWERS[i % ANSWERS.length] as (typeof ANSWERS)[number];
  const submissions = students.map((name, i) => [
    `class/${name}/answer1.chain`,
    `sameview/chain 1\nn=4 f=2\n${answerOf(i)[1](chains[i] ?? []).join('\n')}\n`,
  ]);
  const files = { ...roster, ...written, ...Object.fromEntries(submissions) };
  const { totals, stdout } = await graded(files, `grade 3 class ${sheet}`);
  expect(totals, stdout).toEqual(students.map((_, i) => answerOf(i)[0]));
});

test('in Markdown, a detour keeps its four executions in one row', async () => {
  const { stdout } = await graded(
    {},
    'worksheet --seed 1 --edition 4 --exercises detour --solution',
  );
  expect(stdout).toMatch(/^ +A +~p\d +B +~p\d +C +~p\d +D$/m);
});
