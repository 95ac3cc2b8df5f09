import { forcedValue } from '../../../kernel/chain/problem.js';
import type { Execution } from '../../../kernel/model/execution.js';
import type { Model } from '../../../kernel/model/model.js';
import { executionFault } from '../../../model/failures/execution-fault.js';
import { allPropose } from '../../../model/failures/omissions.js';
import { formatExecution } from '../../../model/notation/notation.js';
import { hasSameMessages, isSame } from '../../../model/notation/same-execution.js';
import type { ChainRequirements } from '../../../proof/requirements/requirements.js';
import type { AnswerStep } from './answer-steps.js';
import type { ChainTask } from './assignment.js';
import { coveredShare, type TaskEnds } from './covered-distance.js';
import type { Marking } from './grade.js';

type ChainCredit = Partial<Pick<Marking, 'status' | 'share' | 'tally' | 'review'>>;

const NOT_MEASURABLE = {
  title: 'the chain is wrong, but sameview cannot measure how far it gets',
  action: 'enter the points in the grade table',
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
  const ends = possibleEnds(requirements, model, steps);
  const share = coveredShare(steps, model, ends, requirements.links);
  return share === undefined ? { status: 'open', review: NOT_MEASURABLE } : { share };
}

/** The pairs of ends between which a chain solves the task. */
function possibleEnds(
  { claim, from, to }: ChainRequirements,
  model: Model,
  steps: readonly AnswerStep[],
): readonly TaskEnds[] {
  if (claim !== 'bound') return from && to ? [{ from, to }] : [];
  const isFromOne = from ? forcedValue(model, from) === 1 : to && forcedValue(model, to) === 0;
  const starts = from ? [from] : endsThatForce(isFromOne ? 1 : 0, model, steps);
  const ends = to ? [to] : endsThatForce(isFromOne ? 0 : 1, model, steps);
  return starts.flatMap((start) => ends.map((end) => ({ from: start, to: end })));
}

/**
 * α^0 or α^n, and the nearer ends that a problem such as atomic commit allows: the answer's own
 * ends, as they are, with unanimous inputs or without failures, if validity forces the value there.
 */
function endsThatForce(
  value: 0 | 1,
  model: Model,
  steps: readonly AnswerStep[],
): readonly Execution[] {
  const unanimous = allPropose(model.n, value);
  const own = [steps[0], steps.at(-1)]
    .flatMap((it) => it?.execution ?? [])
    .filter((it) => !executionFault(model, it))
    .flatMap((it) => [it, { ...it, inputs: unanimous.inputs }, { inputs: it.inputs, crashes: [] }])
    .filter((it) => forcedValue(model, it) === value);
  return [...new Map([unanimous, ...own].map((it) => [formatExecution(it), it])).values()];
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
