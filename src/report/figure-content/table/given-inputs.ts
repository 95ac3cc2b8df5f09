import type { Execution, Model } from '../../../kernel/index.js';
import { CausalPast } from '../../../model/causal-past.js';
import { compare } from '../../../similarity/link/comparison.js';
import { hasMoreWitnesses } from '../../../similarity/link/deadline-witness.js';
import { itemAt } from '../../../support/collections/item-at.js';
import { hides, isBlank } from '../hidden-parts.js';
import type { NameScope } from '../step-titles.js';
import type { PlannedStep, TableOptions } from './planned-row.js';
import { isDefinedName } from './title-definitions.js';

/**
 * Marks the blank executions whose frames show their inputs. A blank does so if all right answers
 * share them, or if the given executions on both sides do, because the task then says to keep them.
 * @param steps a chain, or several that each start with a step without a relation
 */
export function withGivenInputs<Step extends PlannedStep>(
  steps: readonly Step[],
  scope: NameScope,
  options: TableOptions,
): readonly Step[] {
  if (options.blankIndices === undefined || hides(options, 'contents')) {
    return steps;
  }

  // A caption replaces the task.
  const hasTask = options.caption === undefined;
  const isGiven = ({ index }: PlannedStep): boolean => !isBlank(index, options);
  const showing = steps.filter(
    (step, i) =>
      !isGiven(step) &&
      (isDefinedName(step.name ?? '', scope) ||
        (hasTask && isAmongEqualInputs(steps, i, isGiven)) ||
        areInputsForced(scope.model, step.execution, linkedTo(steps, i).filter(isGiven))),
  );

  const indices = new Set(showing.map(({ index }) => index));
  return steps.map((step) => (indices.has(step.index) ? { ...step, showsInputs: true } : step));
}

/** Whether no input changes between the nearest given executions on both sides of a blank. */
function isAmongEqualInputs(
  steps: readonly PlannedStep[],
  blank: number,
  isGiven: (step: PlannedStep) => boolean,
): boolean {
  const start = steps.findLastIndex((step, i) => i < blank && isGiven(step));
  const end = steps.findIndex((step, i) => i > blank && isGiven(step));
  if (start < 0 || end < 0) {
    return false;
  }

  const { inputs } = itemAt(steps, start).execution;
  return steps
    .slice(start + 1, end + 1)
    .every(({ relation, execution }) => relation && execution.inputs.join() === inputs.join());
}

/** Returns the executions that are a single link away from execution `i`. */
function linkedTo(steps: readonly PlannedStep[], i: number): readonly PlannedStep[] {
  const isLink = (step: PlannedStep | undefined): boolean =>
    step?.relation !== undefined && step.relation.kind !== 'connected';
  const before = isLink(steps[i]) ? steps[i - 1] : undefined;
  const after = isLink(steps[i + 1]) ? steps[i + 1] : undefined;
  return [before, after].filter((step) => step !== undefined);
}

/**
 * Whether every execution that is similar to these neighbours has the inputs of `blank`. A link
 * cannot change an input that every correct process has learned, because its witness would notice.
 */
function areInputsForced(
  model: Model,
  blank: Execution,
  neighbours: readonly PlannedStep[],
): boolean {
  // Such a witness may fail, or decide before it learns an input.
  if (hasMoreWitnesses(model)) {
    return false;
  }

  const known = neighbours.map(({ execution }) => {
    const { first, comparisons } = compare(model, execution, execution);
    const correct = comparisons.filter(({ faulty }) => !faulty);
    const pasts = correct.map(({ process }) => new CausalPast(first.delivery, process));
    return { inputs: execution.inputs, pasts };
  });
  return blank.inputs.every((input, process) =>
    known.some(
      ({ inputs, pasts }) =>
        inputs[process] === input && pasts.every((past) => past.has(process, 0)),
    ),
  );
}
