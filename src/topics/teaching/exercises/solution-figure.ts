import type { ChainTable } from '../../../draw/table/table.js';
import type { Model } from '../../../kernel/model/model.js';
import type { Names } from '../../../support/text/names.js';
import type { ExerciseSteps } from '../exercise.js';
import { MAX_PRINTED_LINKS } from './model-solution.js';
import { questionSteps } from './step-tables.js';

/** Draws the model solution of a part: every link of a short chain, or an outline of a long one. */
export function solutionFigure(model: Model, solution: ExerciseSteps, names: Names): ChainTable {
  const steps = solution.length - 1 > MAX_PRINTED_LINKS ? outlineOf(solution) : solution;
  return questionSteps(model, steps, { links: 'judged' })(true, names);
}

/** Keeps the ends, and the links that change an input. A ≈ stands for all other links. */
function outlineOf(steps: ExerciseSteps): ExerciseSteps {
  const inputs = steps.map(({ execution }) => execution.inputs.join());
  const isKept = (i: number): boolean => inputs[i] !== inputs[i - 1] || inputs[i] !== inputs[i + 1];

  return steps.flatMap((step, i) => {
    if (!isKept(i)) return [];
    return i === 0 || isKept(i - 1) ? step : { ...step, witness: undefined, gap: 'connected' };
  });
}
