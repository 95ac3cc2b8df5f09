import { isSame } from '../../../model/notation/same-execution.js';
import { compare } from '../../../similarity/link/comparison.js';
import { hides } from '../hidden-parts.js';
import type { NameScope } from '../step-titles.js';
import type { PlannedStep, TableOptions } from './planned-row.js';
import { isDefinedName } from './title-definitions.js';

/** What a question and its key need to know about one of their executions. */
export type AskedStep = Pick<
  PlannedStep,
  'index' | 'name' | 'showsInputs' | 'execution' | 'relation'
>;

/**
 * Whether a question must rule out filling a blank with a copy of the execution next to it. Every
 * execution is similar to itself, so the links of such a copy may well hold.
 */
export function mustRuleOutCopies(
  steps: readonly AskedStep[],
  scope: NameScope,
  options: TableOptions,
): boolean {
  if (hides(options, 'contents')) {
    return false;
  }

  const { model } = scope;
  const isOpen = (step: AskedStep): boolean => isOpenBlank(step, scope, options);
  const blanks = steps.flatMap((step, i) =>
    isOpen(step) ? [{ step, neighbours: neighboursOf(steps, i) }] : [],
  );

  // If the chain itself repeats an execution, the rule would reject the key's own answer.
  const hasRepeat = blanks.some(({ step, neighbours }) =>
    neighbours.some(({ execution }) => isSame(execution, step.execution, model.rounds)),
  );
  if (hasRepeat) {
    return false;
  }

  return blanks.some(({ step, neighbours: [first, second] }) => {
    if (first === undefined || second === undefined) {
      return first !== undefined;
    }
    // A gap, or another blank, leaves room to make up for the link that a copy skips.
    const hasGap = [step, second].some(({ relation }) => relation?.kind === 'connected');
    if (hasGap || isOpen(first) || isOpen(second)) {
      return true;
    }
    return compare(model, first.execution, second.execution).witnesses.length > 0;
  });
}

/** Whether an execution is blank, and its title does not say which one it is. */
export function isOpenBlank(step: AskedStep, scope: NameScope, options: TableOptions): boolean {
  return options.blankIndices?.has(step.index) === true && !isDefinedName(step.name ?? '', scope);
}

/** Returns the executions that a sign connects with execution `i`, from left to right. */
function neighboursOf(steps: readonly AskedStep[], i: number): readonly AskedStep[] {
  const before = steps[i]?.relation && steps[i - 1];
  const after = steps[i + 1]?.relation && steps[i + 1];
  return [before, after].filter((step) => step !== undefined);
}
