import type { Execution } from '../../../kernel/model/execution.js';
import type { Model } from '../../../kernel/model/model.js';
import { formatExecution, formatNamed } from '../../../model/notation/notation.js';
import { hasSameMessages, isSame } from '../../../model/notation/same-execution.js';
import type { ChainRequirements } from '../../../proof/requirements/requirements.js';
import type { Work } from '../../../support/work.js';
import { gapsOf, stretchesOf, totalSteps, type ValidStretch } from './answer-gaps.js';
import type { AnswerStep } from './answer-steps.js';
import type { ChainPart } from './assignment.js';
import { fairnessTest } from './fair-scores.js';
import { type CreditCount, creditFor, type Marking } from './grade.js';
import { stepsPerInput } from './step-distance.js';
import { type TaskEnds, taskEnds } from './task-ends.js';

type ChainCredit = Partial<
  Pick<Marking, 'status' | 'share' | 'scoredBy' | 'proposedShare' | 'gaps' | 'tally' | 'review'>
>;

/** With more invalid links or gaps, an answer may be a list whose valid links are accidents. */
const MAX_FAULTS = 4;

/** The least that a proof with one slip should earn. */
const FAIR_FOR_A_SLIP = 0.7;

/** Links that are connected to neither end may earn this share of the points without a review. */
const MAX_UNCONNECTED_SHARE = 0.15;

const NOT_MEASURABLE = {
  title: 'the chain is wrong, but sameview cannot measure how far it gets',
  action: 'enter the points in the grade table',
};

const MAY_LACK_SIGN = {
  title: 'two lines have no ~ between them, although that link would be valid',
  action: 'add the ~ and grade again, or enter the points in the grade table',
};

const LACKS_WITNESSES = {
  title: 'the proof is valid and complete, but does not name the required witnesses',
  action: 'enter the points in the grade table',
};

/** What the checker has found out about a wrong chain, apart from its links. */
interface ChainFindings {
  /** The number of the first process in the answer. */
  readonly first: number;
  /** Says that one edit completes an answer with variables, where a typo breaks many links. */
  readonly completingEdit: string | undefined;
  readonly lacksOnlyWitnesses: boolean;
}

/**
 * What a wrong chain earns. The lines of a worksheet's form are counted. If the student has chosen
 * the length, the credit depends on the steps that are still missing.
 */
export function* partialCredit(
  steps: readonly AnswerStep[],
  model: Model,
  { requirements, formLinks }: ChainPart,
  { first, completingEdit, lacksOnlyWitnesses }: ChainFindings,
): Work<ChainCredit> {
  const fitsForm = formLinks !== undefined && steps.length - 1 <= formLinks;
  if (fitsForm || requirements.mostLinks !== undefined)
    return creditForLines(steps, model, requirements);
  if (steps.some((it) => it.mayLackSign)) return { status: 'open', review: MAY_LACK_SIGN };

  const credit = yield* creditForSteps(steps, model, requirements, first, completingEdit);
  // No link counts without its witness, but a finished proof may deserve more than a fragment.
  const needsReview = lacksOnlyWitnesses && credit.share === 0;
  return needsReview ? { status: 'open', review: LACKS_WITNESSES } : credit;
}

/** Deducts the share of the task's steps that the valid links leave out, and at least one step. */
function* creditForSteps(
  steps: readonly AnswerStep[],
  model: Model,
  requirements: ChainRequirements,
  first: number,
  oneTypo: string | undefined,
): Work<ChainCredit> {
  const stretches = yield* stretchesOf(steps, model);
  if (stretches.length === 0) return oneTypo ? openWithProposal(oneTypo, 0) : { share: 0 };
  const task = taskEnds(requirements, model);
  const answerGaps = task && task.steps > 0 && (yield* gapsOf(stretches, task));
  if (!task || !answerGaps) return { status: 'open', review: NOT_MEASURABLE };
  const missing = Math.max(1, totalSteps(answerGaps));
  const covered: CreditCount = { unit: 'steps', right: task.steps - missing, of: task.steps };
  const { share, scoredBy } = creditFor(cappedByLinks(covered, stretches, requirements));
  const gaps = answerGaps.map(({ from, to, steps: size }) => ({
    from: from && formatNamed(from, { first }),
    to: to && formatNamed(to, { first }),
    steps: size,
  }));
  const proposal = (title: string): ChainCredit => ({ ...openWithProposal(title, share), gaps });
  if (oneTypo) return proposal(oneTypo);
  const invalid = steps.slice(1).filter((it) => !it.isLinked && !it.startsPiece).length;
  if (Math.max(invalid, stretches.length - 1) > MAX_FAULTS)
    return proposal(`the chain has more than ${MAX_FAULTS} invalid links or breaks`);
  // One link of a short proof can take most of the steps for an input.
  const hasBothEnds = [task.start, task.end].every(({ has }) =>
    steps.some((it) => it.execution && has(it.execution)),
  );
  const isHarsh = covered.right / covered.of < FAIR_FOR_A_SLIP;
  if (hasBothEnds && missing <= stepsPerInput(model.n) && isHarsh)
    return proposal('the chain may be a short proof with one slip');
  if (!fairnessTest(requirements, model, task)(missing))
    return proposal('in this task, the missing steps may not reflect the missing work');
  if (!hasBothEnds && (yield* restsOnUnconnectedLinks(share, stretches, task)))
    return proposal('most of the points come from links that are connected to neither end');
  return { share, scoredBy, gaps };
}

/** Counts the different valid links instead, if the task requires more of them. */
function cappedByLinks(
  covered: CreditCount,
  stretches: readonly ValidStretch[],
  { links: required }: ChainRequirements,
): CreditCount {
  const links = stretches.flat().reduce((sum, { neighbours }) => sum + neighbours.size, 0) / 2;
  if (!required || links / required >= covered.right / covered.of) return covered;
  return { unit: 'requiredLinks', right: links, of: required };
}

function openWithProposal(title: string, proposedShare: number): ChainCredit {
  const action = 'check the proposed points, and enter yours in the grade table';
  return { status: 'open', proposedShare, review: { title, action } };
}

/**
 * Whether an answer would lose most of its share without the stretches that reach neither end.
 * A single link can skip many steps, so a few scattered ones may earn more than a long chain.
 */
function* restsOnUnconnectedLinks(
  share: number,
  stretches: readonly ValidStretch[],
  task: TaskEnds,
): Work<boolean> {
  const connected = stretches.filter((stretch) =>
    stretch.some(({ execution }) => task.start.has(execution) || task.end.has(execution)),
  );
  // One such stretch is ordinary work, such as half of a proof with a slip in its first link.
  if (stretches.length - connected.length < 2) return false;

  const gaps = yield* gapsOf(connected, task);
  const missing = gaps ? totalSteps(gaps) : task.steps;
  const unconnectedShare = share - (task.steps - missing) / task.steps;
  // The margin keeps a rounding error from deciding a tie.
  return unconnectedShare > Math.max(share / 2, MAX_UNCONNECTED_SHARE) + 1e-9;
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
  const tally = { unit: 'links', right, of } as const;
  return { tally, ...(right < of ? creditFor(tally) : { share: 0 }) };
}
