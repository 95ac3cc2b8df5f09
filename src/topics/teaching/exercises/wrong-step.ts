import { strip } from '../../../draw/model/picture.js';
import { Checker } from '../../../kernel/chain/checker.js';
import type { Rejected } from '../../../kernel/chain/verdict.js';
import type { Model } from '../../../kernel/model/model.js';
import { type ExerciseSteps, type MakeExercise, sizeFor } from '../exercise.js';
import { exposureOf } from '../giveaways.js';
import {
  chainFile,
  comparisons,
  drawnSteps,
  executionsOf,
  randomSegment,
  renameSteps,
  sameEnds,
  unmarkedSteps,
  witnesses,
} from './chain-steps.js';

/** Shows consecutive executions with one invalid link, and asks which link it is and why. */
export const wrongStep: MakeExercise = (source) => {
  const { model, random, difficulty, texts, edition } = source;
  const validSteps = randomSegment(source, sizeFor(difficulty, [4, 5, 7]));
  const invalidSteps = renameSteps(random.pick(mutants(model, validSteps)) ?? []);
  const rejected = rejectionOf(model, invalidSteps);
  if (rejected === undefined) throw new Error('the checker accepts a chain that was made wrong');
  const { index } = rejected;
  const { execution, witness } = invalidSteps[index]!;
  const compared = comparisons(model, invalidSteps[index - 1]!.execution, execution);
  const { title, task, quizTask, question: text, answer } = texts.mistake;
  const minLinks = edition === 1 ? undefined : invalidSteps.length - 1;
  return {
    given: executionsOf(invalidSteps),
    exposure: exposureOf(model, { shown: invalidSteps, solution: validSteps }),
    title,
    task: task(minLinks !== undefined),
    quizTask,
    picture: (isSolved, names) => {
      // `strip` draws the executions in sequence, and marks the differences between them.
      if (isSolved) return strip(drawnSteps(model, invalidSteps), { names });
      const claimed = drawnSteps(model, invalidSteps).map((step, i) => ({
        ...step,
        relation:
          step.relation && ({ kind: 'similar', witness: invalidSteps[i]?.witness } as const),
      }));
      return unmarkedSteps(claimed, names);
    },
    questions: [
      { text, choices: invalidSteps.slice(1).map((_, i) => `${i + 1}`), answers: [`${index}`] },
    ],
    chain: {
      form: chainFile(source, invalidSteps),
      solution: chainFile(source, renameSteps(validSteps)),
      // The repaired chain must keep its endpoints and, after edition 1, must not be shorter.
      requirements: { ...sameEnds(model, invalidSteps), links: minLinks },
      isSolvedByCheck: true,
    },
    // Leave three lines to write the explanation on.
    room: 3,
    answer: (names) => `${answer(index)} ${texts.noWitness(witness!, compared, names)}`,
  };
};

/**
 * Derives invalid chains from a valid one by dropping one or two executions, so that a link changes
 * too much. If all of those chains are still valid, uses a wrong witness instead.
 */
function mutants(model: Model, validSteps: ExerciseSteps): readonly ExerciseSteps[] {
  const places = validSteps.slice(1, -1).map((_, i) => i + 1);
  const shorter = places.flatMap((at) =>
    [1, 2]
      .filter((count) => at + count < validSteps.length)
      .map((count) => validSteps.toSpliced(at, count)),
  );
  const broken = shorter.filter((steps) =>
    steps.some(
      (step, i) => i > 0 && witnesses(model, steps[i - 1]!.execution, step.execution).length === 0,
    ),
  );
  return broken.length > 0
    ? broken
    : validSteps.slice(1).flatMap((_, i) => wrongWitnesses(model, validSteps, i + 1));
}

function wrongWitnesses(
  model: Model,
  validSteps: ExerciseSteps,
  at: number,
): readonly ExerciseSteps[] {
  const validWitnesses = witnesses(model, validSteps[at - 1]!.execution, validSteps[at]!.execution);
  const nonWitnesses = Array.from({ length: model.n }, (_, p) => p).filter(
    (p) => !validWitnesses.includes(p),
  );
  return nonWitnesses.map((witness) => validSteps.with(at, { ...validSteps[at]!, witness }));
}

function rejectionOf(model: Model, steps: ExerciseSteps): Rejected | undefined {
  const checker = new Checker(model, 'similar');
  for (const { execution, witness } of steps) checker.push(execution, witness);
  const verdict = checker.verdict();
  return verdict.kind === 'rejected' ? verdict : undefined;
}
