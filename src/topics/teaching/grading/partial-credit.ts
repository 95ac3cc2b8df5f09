import type { Execution } from '../../../kernel/model/execution.js';
import type { Model } from '../../../kernel/model/model.js';
import { formatExecution } from '../../../model/notation/notation.js';
import { hasSameMessages, isSame } from '../../../model/notation/same-execution.js';
import type { ChainRequirements } from '../../../proof/requirements/requirements.js';
import type { AnswerStep } from './answer-steps.js';
import type { ChainTask } from './assignment.js';
import { coveredShare } from './covered-distance.js';
import type { Marking } from './grade.js';

type ChainCredit = Partial<Pick<Marking, 'status' | 'share' | 'tally' | 'review'>>;

const NOT_MEASURABLE = {
  title: 'the chain is wrong, but sameview cannot measure how far it gets',
  action: 'enter the points in the grade table',
};

const MAY_LACK_SIGN = {
  title: 'two lines have no ~ between them, although that link would be valid',
  action: 'add the ~ and grade again, or enter the points in the grade table',
};

/**
 * What a wrong chain earns. The lines of a worksheet's form are counted. If the student has chosen
 * the length, the credit is for the distance that the chain covers.
 */
export function partialCredit(
  steps: readonly AnswerStep[],
  model: Model,
  { requirements, formLinks }: ChainTask,
): ChainCredit {
  const fitsForm = formLinks !== undefined && steps.length - 1 <= formLinks;
  if (fitsForm || requirements.mostLinks !== undefined)
    return creditForLines(steps, model, requirements);
  if (steps.some((it) => it.mayLackSign)) return { status: 'open', review: MAY_LACK_SIGN };
  const share = coveredShare(steps, model, requirements);
  return share === undefined ? { status: 'open', review: NOT_MEASURABLE } : { share };
}

/** Counts the valid links that reach a new execution between the required ends. */
function creditForLines(
  steps: readonly AnswerStep[],
  { rounds }: Model,
  { executions, from, to, links = 1, mostLinks = steps.length }: ChainRequirements,
): ChainCredit {
  const hasAt = (index: number, wanted: Execution | undefined): boolean => {
    const found = steps.at(index)?.execution;
    return found !== undefined && wanted !== undefined && isSame(found, wanted, rounds);
  };
  if (steps[0]?.execution && !hasAt(0, from)) return {};
  if (!executions && (steps.length > mostLinks + 1 || !hasAt(-1, to))) return {};
  const seen = new Set<string>();
  const right = steps.slice(1).filter(({ execution, isLinked }, i) => {
    const before = steps[i]!.execution;
    if (!before || !execution) return false;
    seen.add(formatExecution(before));
    const isCreditable = executions
      ? hasAt(i, executions[i]) && hasAt(i + 1, executions[i + 1])
      : !seen.has(formatExecution(execution)) && !hasSameMessages(before, execution, rounds);
    return isLinked && isCreditable;
  }).length;
  const of = Math.max(steps.length - 1, executions ? mostLinks : links);
  return { tally: { unit: 'links', right, of }, share: right < of ? right / of : 0 };
}
