import type { Model } from '../../../kernel/model/model.js';
import type { ExerciseSource, ExerciseSteps } from '../exercise.js';
import { longSegment, randomSegment, witnesses } from './chain-steps.js';

const MAX_TRIES = 40;

/**
 * Picks `links` links that have no witness in common. The chain's own links are preferred, because
 * each makes a single change. With many processes, only larger steps rule every process out.
 */
export function changingWitnesses(source: ExerciseSource, links: number): ExerciseSteps {
  const { model } = source;
  const singleChanges = (): ExerciseSteps => randomSegment(source, links);
  const largerSteps = (): ExerciseSteps =>
    withLargestSteps(model, longSegment(source, 2 * model.n * links)).slice(0, links + 1);

  for (const pick of [singleChanges, largerSteps]) {
    for (let i = 0; i < MAX_TRIES; i++) {
      const steps = pick();
      if (steps.length > links && !hasCommonWitness(model, steps)) {
        return steps;
      }
    }
  }
  return singleChanges();
}

/** Leaves out each execution whose neighbours are similar to each other. */
function withLargestSteps(model: Model, steps: ExerciseSteps): ExerciseSteps {
  const kept = steps.slice(0, 2);
  for (const step of steps.slice(2)) {
    const earlier = kept.at(-2);
    const [witness] = earlier ? witnesses(model, earlier.execution, step.execution) : [];
    if (witness === undefined) {
      kept.push(step);
    } else {
      kept.splice(-1, 1, { ...step, witness });
    }
  }
  return kept;
}

/** A process is a witness of every link if it cannot tell any execution from the first. */
function hasCommonWitness(model: Model, [first, ...others]: ExerciseSteps): boolean {
  const lists = first ? others.map((it) => witnesses(model, first.execution, it.execution)) : [];
  return lists.flat().some((process) => lists.every((list) => list.includes(process)));
}
