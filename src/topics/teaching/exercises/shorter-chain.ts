import { strip } from '../../../draw/model/picture.js';
import type { Model } from '../../../kernel/model/model.js';
import type { NumberedStep } from '../../../similarity/chain/excerpt.js';
import { type ExerciseSteps, type MakeExercise, sizeFor } from '../exercise.js';
import { exposureOf } from '../giveaways.js';
import {
  chainFile,
  drawnSteps,
  executionsOf,
  formWithEnds,
  randomSegment,
  renameSteps,
  sameEnds,
  unmarkedSteps,
  witnesses,
} from './chain-steps.js';

/** The search gives up after this many sections that cannot be shortened. */
const MAX_TRIES = 60;

/** Shows consecutive executions, some of them redundant, and asks for a shorter chain. */
export const shorterChain: MakeExercise = (source) => {
  const { model, difficulty, texts } = source;
  const links = sizeFor(difficulty, [3, 5, 7]);
  for (let i = 0; i < MAX_TRIES; i++) {
    const long = randomSegment(source, links);
    const short = shortenSteps(model, long);
    if (short.length === long.length) continue;
    const [given, found] = [renameSteps(long), renameSteps(short)];
    const mostLinks = found.length - 1;
    return {
      given: executionsOf([given[0]!, given.at(-1)!]),
      exposure: exposureOf(model, { shown: given, solution: found }),
      title: texts.shorter.title,
      task: texts.shorter.task(links, mostLinks),
      picture: (isSolved, names) =>
        isSolved
          ? strip(drawnSteps(model, found), { names })
          : unmarkedSteps(drawnSteps(model, given), names),
      questions: [],
      chain: {
        form: formWithEnds(source, found, 0),
        solution: chainFile(source, found),
        // Any valid chain between the same endpoints is accepted if it is this short.
        requirements: { ...sameEnds(model, found), mostLinks },
      },
      // Leave one line to write on for each execution of the solution.
      room: found.length,
      answer: texts.example,
    };
  }
  return undefined;
};

/** Skips from each execution to the last one that is similar to it. */
function shortenSteps(model: Model, steps: ExerciseSteps): ExerciseSteps {
  const kept = [steps[0]!];
  for (let at = 0; at < steps.length - 1; ) {
    const here = steps[at]!.execution;
    const witnessFor = (step: NumberedStep) => witnesses(model, here, step.execution)[0];
    const next = steps.findLastIndex((step, i) => i > at && witnessFor(step) !== undefined);
    kept.push({ ...steps[next]!, witness: witnessFor(steps[next]!) });
    at = next;
  }
  return kept;
}
