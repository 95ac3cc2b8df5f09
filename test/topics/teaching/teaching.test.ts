import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Execution } from '../../../src/kernel/model/execution.js';
import { textbook } from '../../../src/similarity/generate/textbook.js';
import { Random } from '../../../src/support/random.js';
import { recover } from '../../../src/topics/rollback-recovery/recovery.js';
import { DIFFICULTIES, type Difficulty } from '../../../src/topics/teaching/exercise.js';
import { EXERCISE_NAMES, type ExerciseName } from '../../../src/topics/teaching/exercise-types.js';
import { dominoRun } from '../../../src/topics/teaching/exercises/recovery.js';
import { worded } from '../../../src/topics/teaching/prose.js';
import { draws, law } from '../../law.js';
import { x } from '../../notation.js';
import { worksheet } from './one-size.js';

const chain = textbook({ n: 4, f: 2, rounds: 2 });
const always = law([fc.nat(), fc.constantFrom(...DIFFICULTIES)], { numRuns: draws(100) });

function exercise(name: ExerciseName, seed: number, difficulty: Difficulty) {
  return worksheet(chain.model, seed, { names: [name], difficulty }).exercises[0]!;
}

/** The value with the highest ballot in each row of a table. */
function highest(table: readonly (readonly string[])[] = []) {
  return table
    .slice(1)
    .map(
      (row) =>
        ['3', '2', '1']
          .flatMap((ballot) => row.filter((it) => it.endsWith(`ballot ${ballot}`)))[0]
          ?.split('`')[1],
    );
}

always('"proposals" expects the highest-ballot values, and a no-op in a gap', (seed, level) => {
  const { table, questions } = exercise('proposals', seed, level);
  const answers = highest(table).map(
    (it, i, all) => it ?? (all.slice(i).some(Boolean) ? 'no-op' : 'nothing'),
  );
  expect(questions.flatMap((it) => it.answers)).toEqual(answers);
  expect(answers).toContain('no-op');
});

always('"chosen" expects yes only for highest-ballot values, and no for others', (seed, level) => {
  const { table, questions } = exercise('chosen', seed, level);
  const answers = highest(table).map((it, i) =>
    worded(questions[i]!.text, {}).endsWith(` ${it}:`) ? 'yes' : 'no',
  );
  expect(questions.flatMap((it) => it.answers)).toEqual(answers);
  expect(new Set(answers).size).toBe(2);
});

always('a domino exercise has cascading rollbacks, but not to the very start', (seed, level) => {
  const { steps, losses, line } = recover(dominoRun(new Random(seed), level));
  expect(steps.length).toBeGreaterThan(new Set(steps.map((it) => it.process)).size);
  expect(losses.reduce((sum, it) => sum + it.checkpoints, 0)).toBeGreaterThanOrEqual(
    { easy: 3, medium: 4, hard: 7 }[level],
  );
  expect(line).not.toEqual([0, 0, 0]);
});

always(
  'the "useless" exercise expects exactly the checkpoints that are in no consistent cut',
  (seed, level) => {
    const { given, questions } = exercise('useless', seed, level);
    const logs = given.split(';').map((log) => log.split('checkpoint'));
    const sets = logs.reduce<number[][]>(
      (all, log) => all.flatMap((set) => [...log.keys(), log.length].map((it) => [...set, it])),
      [[]],
    );
    const consistent = sets.filter((set) => {
      const before = logs
        .flatMap((log, p) => log.slice(0, set[p]))
        .join()
        .split(',');
      return before.every((it) => before.includes(it.replace('receive', 'send')));
    });
    const used = new Set([
      'none',
      ...consistent.flatMap((set) => set.map((it, p) => `p${p}.${it}`)),
    ]);
    expect(questions[0]!.answers).toEqual(questions[0]!.choices.filter((it) => !used.has(it)));
    expect(questions[0]!.answers.length).toBeLessThan(logs.flat().length - logs.length);
  },
);

/** All that `from` tells `to` in a round; nothing if the message does not arrive. */
function told(execution: Execution, from: number, to: number, round: number): string {
  const crash = execution.crashes.find((it) => it.process === from);
  if (crash && (crash.round < round || (crash.round === round && !crash.reaches.includes(to))))
    return '';
  const heard =
    round === 1 ? [] : execution.inputs.map((_, p) => told(execution, p, from, round - 1));
  return `${execution.inputs[from]}(${heard})`;
}

always('the "too-big" exercise expects exactly the senders whose messages differ', (seed) => {
  const { given, questions } = exercise('too-big', seed, 'hard');
  const [a, b] = given.split(' ~ ').map((it) => x(it)) as [Execution, Execution];
  const reasons = a.inputs.map((input, p) => {
    if ([...a.crashes, ...b.crashes].some((it) => it.process === p)) return ['crash'];
    if (input !== b.inputs[p]) return ['input'];
    return a.inputs.flatMap((_, q) =>
      q !== p && [1, 2].some((r) => told(a, q, p, r) !== told(b, q, p, r)) ? `p${q}` : [],
    );
  });
  expect(questions.map((it) => it.answers)).toEqual(reasons);
});

test.each(EXERCISE_NAMES)('the easy and hard versions of exercise %s differ', (name) => {
  const [easy, , hard] = DIFFICULTIES.map((level) => {
    const { given, task, questions } = exercise(name, 1, level);
    return [given, worded(task, {}), questions.length];
  });
  expect(easy).not.toEqual(hard);
});
