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
import { missingLinks } from './missing-links.js';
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
 * Returns what a wrong chain earns. A detour loses the links that it lacks, and the lines of any
 * other form are counted. If the student has chosen the length, the credit depends on the steps
 * that are still missing.
 */
export function* partialCredit(
  steps: readonly AnswerStep[],
  model: Model,
  { requirements, formLinks, shortest }: ChainPart,
  findings: ChainFindings,
): Work<ChainCredit> {
  if (shortest) {
    const missing = Math.max(1, yield* missingLinks(steps, model, shortest));
    const { links } = shortest;
    return creditFor({ unit: 'requiredLinks', right: links - missing, of: links });
  }

  const fitsForm = formLinks !== undefined && steps.length - 1 <= formLinks;
  if (fitsForm || requirements.mostLinks !== undefined)
    return creditForLines(steps, model, requirements);
  if (steps.some((step) => step.mayLackSign)) return { status: 'open', review: MAY_LACK_SIGN };

  const credit = yield* creditForSteps(steps, model, requirements, findings);
  // No link counts without its witness, but a finished proof may deserve more than a fragment.
  const needsReview = findings.lacksOnlyWitnesses && credit.share === 0;
  return needsReview ? { status: 'open', review: LACKS_WITNESSES } : credit;
}

/** Deducts the share of the task's steps that the valid links leave out, and at least one step. */
function* creditForSteps(
  steps: readonly AnswerStep[],
  model: Model,
  requirements: ChainRequirements,
  { first, completingEdit }: ChainFindings,
): Work<ChainCredit> {
  const stretches = yield* stretchesOf(steps, model);
  if (stretches.length === 0)
    return completingEdit ? openWithProposal(completingEdit, 0) : { share: 0 };

  const ends = taskEnds(requirements, model);
  const answerGaps = ends && ends.steps > 0 ? yield* gapsOf(stretches, ends) : undefined;
  if (!ends || !answerGaps) return { status: 'open', review: NOT_MEASURABLE };

  const missing = Math.max(1, totalSteps(answerGaps));
  const covered: CreditCount = { unit: 'steps', right: ends.steps - missing, of: ends.steps };
  const { share, scoredBy } = creditFor(cappedByLinks(covered, stretches, requirements));
  const gaps = answerGaps.map((gap) => ({
    from: gap.from && formatNamed(gap.from, { first }),
    to: gap.to && formatNamed(gap.to, { first }),
    steps: gap.steps,
  }));

  const measured = { steps, stretches, ends, missing, share };
  const doubt = completingEdit || (yield* doubtAboutShare(measured, model, requirements));
  return doubt ? { ...openWithProposal(doubt, share), gaps } : { share, scoredBy, gaps };
}

/** A wrong chain, and how far it gets. */
interface MeasuredAnswer {
  readonly steps: readonly AnswerStep[];
  readonly stretches: readonly ValidStretch[];
  readonly ends: TaskEnds;
  /** The number of steps that the valid links leave out. */
  readonly missing: number;
  readonly share: number;
}

/** Returns why the measured share may be unfair, or undefined if it needs no review. */
function* doubtAboutShare(
  { steps, stretches, ends, missing, share }: MeasuredAnswer,
  model: Model,
  requirements: ChainRequirements,
): Work<string | undefined> {
  const invalidLinks = steps.slice(1).filter((step) => !step.isLinked && !step.startsPiece).length;
  const breaks = stretches.length - 1;
  if (Math.max(invalidLinks, breaks) > MAX_FAULTS)
    return `the chain has more than ${MAX_FAULTS} invalid links or breaks`;

  const hasBothEnds = [ends.start, ends.end].every(({ has }) =>
    steps.some(({ execution }) => execution && has(execution)),
  );
  // One link of a short proof can take most of the steps for an input.
  const mayBeOneSlip = hasBothEnds && missing <= stepsPerInput(model.n);
  const isHarsh = (ends.steps - missing) / ends.steps < FAIR_FOR_A_SLIP;
  if (mayBeOneSlip && isHarsh) return 'the chain may be a short proof with one slip';

  const isFair = fairnessTest(requirements, model, ends);
  if (!isFair(missing)) return 'in this task, the missing steps may not reflect the missing work';

  if (!hasBothEnds && (yield* restsOnUnconnectedLinks(share, stretches, ends)))
    return 'most of the points come from links that are connected to neither end';
  return undefined;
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
  ends: TaskEnds,
): Work<boolean> {
  const connected = stretches.filter((stretch) =>
    stretch.some(({ execution }) => ends.start.has(execution) || ends.end.has(execution)),
  );
  // One such stretch is ordinary work, such as half of a proof with a slip in its first link.
  if (stretches.length - connected.length < 2) return false;

  const gaps = yield* gapsOf(connected, ends);
  const missing = gaps ? totalSteps(gaps) : ends.steps;
  const unconnectedShare = share - (ends.steps - missing) / ends.steps;
  // The margin keeps a rounding error from deciding a tie.
  return unconnectedShare > Math.max(share / 2, MAX_UNCONNECTED_SHARE) + 1e-9;
}

/** Counts the valid links that reach a new execution between the required ends. */
function creditForLines(
  steps: readonly AnswerStep[],
  { rounds }: Model,
  { executions, from, to, links = 1, mostLinks = steps.length }: ChainRequirements,
): ChainCredit {
  const startsElsewhere = steps[0]?.execution !== undefined && !isAt(steps[0], from, rounds);
  if (startsElsewhere) return {};
  // If the part gives every execution, each line can be compared without the others.
  const reachesEndInTime = steps.length <= mostLinks + 1 && isAt(steps.at(-1), to, rounds);
  if (!executions && !reachesEndInTime) return {};

  const right = executions
    ? countGivenLinks(steps, executions, rounds)
    : countNewLinks(steps, rounds);
  const of = Math.max(steps.length - 1, executions ? mostLinks : links);
  const tally = { unit: 'links', right, of } as const;
  return { tally, ...(right < of ? creditFor(tally) : { share: 0 }) };
}

/** Counts the valid links between the executions that the part gives for their lines. */
function countGivenLinks(
  steps: readonly AnswerStep[],
  executions: NonNullable<ChainRequirements['executions']>,
  rounds: number,
): number {
  const isAsGiven = (index: number): boolean => isAt(steps[index], executions[index], rounds);
  const links = steps.filter((step, i) => step.isLinked && isAsGiven(i - 1) && isAsGiven(i));
  return links.length;
}

/** Counts the valid links that change a message and reach an execution for the first time. */
function countNewLinks(steps: readonly AnswerStep[], rounds: number): number {
  const visited = new Set<string>();
  let count = 0;
  for (const [index, { execution, isLinked }] of steps.entries()) {
    const previous = steps[index - 1]?.execution;
    if (!previous || !execution) continue;
    visited.add(formatExecution(previous));

    const isNew = !visited.has(formatExecution(execution));
    if (isLinked && isNew && !hasSameMessages(previous, execution, rounds)) count++;
  }
  return count;
}

function isAt(
  step: AnswerStep | undefined,
  wanted: Execution | undefined,
  rounds: number,
): boolean {
  const written = step?.execution;
  return written !== undefined && wanted !== undefined && isSame(written, wanted, rounds);
}
