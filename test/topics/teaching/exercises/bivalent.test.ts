import { expect, test } from 'vitest';
import { faultyIn } from '../../../../src/model/failures/omissions.js';
import { Random } from '../../../../src/support/random.js';
import type { Algorithm } from '../../../../src/topics/algorithms/algorithm/algorithm.js';
import { adversaryOf } from '../../../../src/topics/algorithms/engine/adversary/adversaries.js';
import { Simulator } from '../../../../src/topics/algorithms/engine/runtime/simulator/simulator.js';
import { DIFFICULTIES, type ExerciseSource } from '../../../../src/topics/teaching/exercise.js';
import { bivalent, DECISION_RULES } from '../../../../src/topics/teaching/exercises/bivalent.js';
import { choicesIn } from '../../../../src/topics/teaching/grading/mark-form.js';
import { worded } from '../../../../src/topics/teaching/prose.js';
import { en } from '../../../../src/topics/teaching/texts/en.js';
import { slowTest } from '../../../law.js';
import { graded } from '../graded.js';

type Known = readonly (number | null)[];

function exerciseOf(n: number, f: number, seed: number) {
  const difficulty = DIFFICULTIES[seed % 3]!;
  const source = { model: { n, f, rounds: f }, random: new Random(seed), difficulty, texts: en };
  return bivalent(source as ExerciseSource)!;
}

/** The algorithm that a task describes, found by its wording. */
function described(task: string, n: number) {
  const orders = Array.from({ length: n }, (_, p) => p).map((first, _, all) =>
    all.map((i) => (first + i) % n),
  );
  const [{ name, bias }] = Object.entries(en.bivalent.rules).flatMap(([name, words]) =>
    orders.flatMap((order) =>
      [0, 1]
        .filter((value) =>
          task.includes(`process decides ${words(value, order.map(named), {})}. Is each`),
        )
        .map((value) => ({ name: name as 'first', bias: { value, process: order[0]! } })),
    ),
  ) as [{ name: 'first'; bias: { value: number; process: number } }];
  return {
    name,
    rounds: (_n, f) => f + 1,
    init: (p, _n, _f, input) => Array.from({ length: n }, (_, q) => (q === p ? input : null)),
    send: (known) => [...known],
    receive: (known, _round, inbox) =>
      inbox.reduce((all, { message }) => all.map((it, q) => it ?? message[q]!), known),
    decide: (known) => DECISION_RULES[name](known.map(orUndefined), bias),
  } satisfies Algorithm<Known, Known>;
}

const named = (p: number) => `p${p}`;
const orUndefined = (it: number | null) => it ?? undefined;

slowTest.each([
  [3, 1, 30],
  [3, 2, 6],
  [4, 1, 6],
])('for n=%d, f=%d, the solution’s valences match a brute-force search', (n, f, seeds) => {
  const model = { n, f, rounds: f + 1 };
  const rules = new Set<string>();
  for (let seed = 0; seed < seeds; seed++) {
    const { task, questions } = exerciseOf(n, f, seed);
    const simulator = new Simulator(described(worded(task, {}), n) as Algorithm, model);
    rules.add(simulator.algorithm.name);
    for (const { text, answers } of questions) {
      const inputs = [...worded(text, {}).replace(/\D/g, '')].map(Number);
      const decided = [...adversaryOf(model).all!.after({ inputs, crashes: [] }, 0)].flatMap(
        (it) => {
          const trial = simulator.run(it);
          if (trial.kind === 'faulty') throw new Error(trial.fault.code);
          return trial.decisions.flatMap((own, p) => (faultyIn(it).has(p) ? [] : [own?.value]));
        },
      );
      expect(answers).toEqual([new Set(decided).size > 1 ? 'bivalent' : `${decided[0]}-valent`]);
    }
    expect(new Set(questions.flatMap((it) => it.answers)).size).toBe(3);
  }
  if (seeds > 6) expect(rules).toEqual(new Set(Object.keys(DECISION_RULES)));
});

test.each([
  ['extreme', '0-1', 1, 0, 1],
  ['extreme', '0-0', 1, 0, 0],
  ['majority', '0-1', 1, 0, 1],
  ['majority', '001', 1, 2, 0],
  ['first', '10-', 0, 2, 1],
  ['leader', '001', 0, 2, 1],
  ['leader', '01-1', 0, 2, 0],
  ['chair', '0-1', 0, 1, 1],
  ['chair', '010', 1, 1, 0],
  ['deputies', '01-1', 0, 2, 1],
  ['deputies', '1101', 1, 2, 0],
] as const)(
  'the decision rule "%s" with the known inputs %s (preferred value %d, process p%d) decides %d',
  (name, text, value, process, decision) => {
    const known = [...text].map((it) => (it === '-' ? undefined : Number(it)));
    expect(DECISION_RULES[name](known, { value, process })).toBe(decision);
  },
);

test.each([
  ['0', '0-valent'],
  ['1 valent', '1-valent'],
  ['1valent.', '1-valent'],
  ['Bi-valent', 'bivalent'],
  ['beides', 'bivalent'],
  ['{0, 1}', 'bivalent'],
  ['0 or 1', 'bivalent'],
  ['not bivalent', undefined],
  ['univalent', undefined],
])('the valence answer "%s" is read as %s', (written, meant) => {
  expect(choicesIn(written, exerciseOf(3, 1, 0).questions[0]!)?.join()).toBe(meant);
});

const SHEET = '-n 3 -f 1 --exercises bivalent --difficulty easy --partial';

test('a fixed seed always produces the same exercise', async () => {
  const { stdout } = await graded(
    {},
    `worksheet --seed 7 --edition 2 ${SHEET} --solution --format form`,
  );
  expect(stdout).toMatchInlineSnapshot(`
    "# (Valence: solutions)

    # answer1: Which inputs are bivalent?
    1 code: 2021
    1a: 0-valent         # Inputs 001
    1b: 0-valent         # Inputs 010
    1c: bivalent         # Inputs 110
    1d: 1-valent         # Inputs 111
    "
  `);
});

test('each correct line earns credit, and only --hints all reveals the right answer', async () => {
  const { stdout } = await graded(
    {},
    `worksheet --seed 7 --edition 2 ${SHEET} --solution --format form`,
  );
  const files = { 'in/ada/answer1.txt': stdout.replace(': bivalent', ': 1') };
  const feedback = async (hints: string) => {
    const result = await graded(
      files,
      `grade 7 in --edition 2 ${SHEET} --hints ${hints} --feedback out`,
    );
    expect(result.totals).toEqual([0.75]);
    return Object.keys(result.written).map(result.text).join('');
  };
  expect(await feedback('few')).toContain('if crashes hide up to 1 input');
  expect(await feedback('few')).not.toContain('is bivalent');
  expect(await feedback('all')).toMatch(/is bivalent: .* crashes before sending anything/);
});

test('grading rejects a number of processes that is too large for a worksheet', async () => {
  const { stderr } = await graded(
    { 'in/a.txt': '' },
    'grade 7 in --edition 2 -n 60 -f 1 --exercises valence',
  );
  expect(stderr).toContain('limited to 8 processes');
});
