import { strip } from '../draw/model/picture.js';
import { Checker } from '../kernel/chain/checker.js';
import type { Rejected } from '../kernel/chain/verdict.js';
import type { Model } from '../kernel/model/model.js';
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
import { type ExerciseSteps, type MakeExercise, sizeFor } from './exercise.js';

/** Shows consecutive executions with one invalid link, and asks which link it is and why. */
export const wrongStep: MakeExercise = (source) => {
  const { model, random, difficulty, texts, edition } = source;
  const right = randomSegment(source, sizeFor(difficulty, [4, 5, 7]));
  const wrong = renameSteps(random.pick(mutants(model, right)) ?? []);
  const rejected = rejectionOf(model, wrong);
  if (rejected === undefined) throw new Error('the checker accepts a chain that was made wrong');
  const { index } = rejected;
  const { execution, witness } = wrong[index]!;
  const compared = comparisons(model, wrong[index - 1]!.execution, execution);
  const { title, task, quizTask, question: text, answer } = texts.mistake;
  const minLinks = edition === 1 ? undefined : wrong.length - 1;
  return {
    given: executionsOf(wrong),
    title,
    task: task(minLinks !== undefined),
    quizTask,
    picture: (isSolved) => {
      // `strip` draws the executions in sequence, and marks the differences between them.
      if (isSolved) return strip(drawnSteps(model, wrong));
      const claimed = drawnSteps(model, wrong).map((step, i) => ({
        ...step,
        relation: step.relation && ({ kind: 'similar', witness: wrong[i]?.witness } as const),
      }));
      return unmarkedSteps(claimed);
    },
    questions: [{ text, choices: wrong.slice(1).map((_, i) => `${i + 1}`), answers: [`${index}`] }],
    chain: {
      form: chainFile(model, wrong),
      solution: chainFile(model, renameSteps(right)),
      // The repaired chain must keep its endpoints and, after edition 1, must not be shorter.
      demands: { ...sameEnds(model, wrong), links: minLinks },
      isSolvedByCheck: true,
    },
    // Leave three lines to write the explanation on.
    room: 3,
    answer: `${answer(index)} ${texts.noWitness(witness!, compared)}`,
  };
};

/**
 * Derives invalid chains from a valid one by dropping one or two executions, so that a link changes
 * too much. If all of those chains are still valid, uses a wrong witness instead.
 */
function mutants(model: Model, right: ExerciseSteps): readonly ExerciseSteps[] {
  const places = right.slice(1, -1).map((_, i) => i + 1);
  const shorter = places.flatMap((at) =>
    [1, 2].filter((count) => at + count < right.length).map((count) => right.toSpliced(at, count)),
  );
  const broken = shorter.filter((steps) =>
    steps.some(
      (step, i) => i > 0 && witnesses(model, steps[i - 1]!.execution, step.execution).length === 0,
    ),
  );
  return broken.length > 0
    ? broken
    : right.slice(1).flatMap((_, i) => wrongWitnesses(model, right, i + 1));
}

function wrongWitnesses(model: Model, right: ExerciseSteps, at: number): readonly ExerciseSteps[] {
  const validWitnesses = witnesses(model, right[at - 1]!.execution, right[at]!.execution);
  const nonWitnesses = Array.from({ length: model.n }, (_, p) => p).filter(
    (p) => !validWitnesses.includes(p),
  );
  return nonWitnesses.map((witness) => right.with(at, { ...right[at]!, witness }));
}

function rejectionOf(model: Model, steps: ExerciseSteps): Rejected | undefined {
  const checker = new Checker(model, 'similar');
  for (const { execution, witness } of steps) checker.push(execution, witness);
  const verdict = checker.verdict();
  return verdict.kind === 'rejected' ? verdict : undefined;
}
