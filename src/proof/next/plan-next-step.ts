import { type Execution, isUnanimous } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { failuresName } from '../../model/failures/adversary.js';
import { isSame } from '../../model/notation/same-execution.js';
import { isPlainConsensus } from '../../model/problem/question.js';
import { whyNoProof } from '../../similarity/generate/provable.js';
import { grouped } from '../../support/text/count.js';
import type { CheckedChain } from '../check/checked-chain.js';
import { linesIn } from '../check/draft-lines.js';
import type { KeptStep } from '../check/kept-steps.js';
import {
  codeOf,
  isForbiddenGap,
  type LinkWithoutWitness,
  linkWithoutWitness,
} from '../faults/faults.js';
import { draftTerms, termIndexAt } from '../fix/draft-terms.js';
import { advance, type Course, courseOf } from './course.js';
import { inputsLeft, type PlannedLink, planLink } from './induction.js';
import type { UnfinishedText } from './next-line.js';
import type { NextStep } from './next-step.js';
import { planLinkTo } from './own-end.js';
import { validSteps } from './valid-steps.js';

/** Reading a longer text again takes over 0.1 s, which only a request for the line justifies. */
const MAX_BYTES = 64_000;
const MAX_BYTES_WITH_LINE = 250_000;

export const ERROR_FIRST = 'it cannot continue a chain with this error, so fix that first';

export interface PlanRequest {
  /** Whether to add the next line as a fix. */
  readonly withLine?: boolean | undefined;
}

/** How a chain can go on, or why it cannot. It has both if there are goals, but no line. */
export interface Continuation {
  readonly next?: NextStep;
  /** Why there is no next line, in a clause whose subject "it" is the planner. */
  readonly obstacle?: string;
  /** The line of a false step that no number of next lines would lead to. */
  readonly strayLine?: number | undefined;
}

/** The next step of a chain, for a caller that does not need to know why there is none. */
export async function planNextStep(
  checked: CheckedChain,
  request: PlanRequest = {},
): Promise<NextStep | undefined> {
  return (await continuationOf(checked, request)).next;
}

/**
 * Says how a chain can go on from its last valid execution, which is either its end or the one
 * before its first invalid step.
 */
export async function continuationOf(
  checked: CheckedChain,
  { withLine = false }: PlanRequest,
): Promise<Continuation> {
  const text = await unfinishedText(checked, withLine ? MAX_BYTES_WITH_LINE : MAX_BYTES);
  if ('obstacle' in text) {
    return text;
  }

  const plan = planFrom(text);
  if ('obstacle' in plan) {
    return plan;
  }
  const { next, link } = plan;
  if (!withLine) {
    return { next };
  }

  const { nextLine } = await import('./next-line.js');
  const line = await nextLine(text, link, next.at);
  if (!('fix' in line)) {
    return { next, ...line };
  }
  return { next: { ...next, ...line }, strayLine: next.hasOwnEnd ? undefined : strayLineIn(text) };
}

/** The course that a chain's next line follows. Undefined if the text cannot be continued. */
export async function courseOfNextLine(checked: CheckedChain): Promise<Course | undefined> {
  const text = await unfinishedText(checked, MAX_BYTES);
  return 'obstacle' in text || 'obstacle' in planFrom(text) ? undefined : courseIn(text);
}

/** The executions of a chain's first error, if that is a link of which no process is a witness. */
export function bigStepIn(checked: CheckedChain): LinkWithoutWitness | undefined {
  const fault = checked.status === 'rejected' ? checked.faulty.faults[0] : undefined;
  const isSingleLink = fault?.kind === 'rejected' && !fault.isGap && !fault.at.variables;
  return isSingleLink ? linkWithoutWitness(fault) : undefined;
}

/** Reads the valid steps of a chain, or says why the planner cannot continue it. */
async function unfinishedText(
  checked: CheckedChain,
  maxBytes: number,
): Promise<UnfinishedText | { readonly obstacle: string }> {
  const { model } = checked;
  const obstacle = obstacleInQuestion(checked) ?? obstacleInForm(checked);
  if (obstacle || !model) {
    return { obstacle: obstacle ?? ERROR_FIRST };
  }

  const source = 'source' in checked ? checked.source : undefined;
  if (!source || source.text.length > maxBytes) {
    const limit = `at most ${grouped(MAX_BYTES_WITH_LINE)} bytes`;
    return { obstacle: `it only continues a chain in text notation of ${limit}` };
  }
  return { checked, model, source, steps: await validSteps(source) };
}

/** A false step that is further ahead than this may still be on the way. */
const MAX_LINKS_AHEAD = 5000;

function strayLineIn(text: UnfinishedText): number | undefined {
  const { checked, model } = text;
  const fault = checked.status === 'rejected' ? checked.faulty.faults[0] : undefined;
  if (fault?.kind !== 'rejected' || fault.rejected.execution === undefined) {
    return undefined;
  }

  let course = courseIn(text);
  for (let links = 0; course && links < MAX_LINKS_AHEAD; links++) {
    const link = planLink(model, course);
    if (link === undefined) {
      return fault.at.line;
    }
    if (isSame(link.execution, fault.rejected.execution, model.rounds)) {
      break;
    }
    course = advance(model, course, link.execution);
  }
  return undefined;
}

type Plan = { readonly next: NextStep; readonly link: PlannedLink } | { readonly obstacle: string };

function planFrom(text: UnfinishedText): Plan {
  const { checked, steps } = text;
  const { to } = checked.requirements;
  const [start] = steps;
  const last = steps.at(-1);
  if (!start || !last) {
    return { obstacle: ERROR_FIRST };
  }

  const hasOwnEnd = to !== undefined && !joinsUnanimousEnds(start.execution, to);
  const badStart = hasOwnEnd ? undefined : obstacleAtStart(start);
  if (badStart || firstCodeOf(checked) === 'claim.start') {
    return { obstacle: badStart ?? ERROR_FIRST };
  }

  const position = {
    execution: last.execution,
    at: last.at,
    written: writtenAt(text, last),
    first: checked.first,
  };
  return hasOwnEnd ? planToOwnEnd(text, position, to) : planToBound(text, position);
}

/** Where a chain stands. */
type ChainEnd = Pick<NextStep, 'execution' | 'at' | 'written' | 'first'>;

function planToBound(text: UnfinishedText, position: ChainEnd): Plan {
  const { model } = text;
  const course = courseIn(text);
  const link = course && planLink(model, course);
  if (!course || !link) {
    const place = `line ${position.at.line}`;
    return {
      obstacle:
        course && isUnanimous(position.execution, course.target)
          ? `the chain already reaches the end of the proof on ${place}`
          : `it knows no link that leads on from the execution on ${place}`,
    };
  }

  const isReversed = course.target === 0 && model.problem === undefined;
  const next: NextStep = {
    ...position,
    inputsLeft: inputsLeft(course),
    ...(isReversed && { isReversed }),
    goals: link.goals,
  };
  return { next, link };
}

function planToOwnEnd(text: UnfinishedText, position: ChainEnd, to: Execution): Plan {
  const { model } = text;
  const { execution, at } = position;
  if (isSame(execution, to, model.rounds)) {
    return { obstacle: `the chain already reaches the execution of --to on line ${at.line}` };
  }

  for (const target of [1, 0]) {
    const course = courseIn(text, target);
    const link = course && planLinkTo(model, course, to);
    if (link) {
      const left = [...to.inputs.keys()].filter((p) => to.inputs[p] !== execution.inputs[p]);
      return { next: { ...position, hasOwnEnd: true, inputsLeft: left, goals: link.goals }, link };
    }
  }
  return { obstacle: "it follows the textbook's proof, and does not reach the execution of --to" };
}

function courseIn({ checked, model, steps }: UnfinishedText, target?: number): Course | undefined {
  const [start, ...later] = steps.map(({ execution }) => execution);
  return start && { ...courseOf(model, start, later, target), waypoint: bigStepIn(checked)?.after };
}

function joinsUnanimousEnds(start: Execution, end: Execution): boolean {
  return [0, 1].some((input) => isUnanimous(start, input) && isUnanimous(end, 1 - input));
}

/** A longer execution is shortened in a hint. */
const MAX_QUOTED_LENGTH = 60;

/** Returns a step as it was typed, unless it has variables or is one of those in an ellipsis. */
function writtenAt({ source }: UnfinishedText, { at }: KeptStep): string | undefined {
  const lines = at.variables ? undefined : linesIn(source);
  const { terms = [] } = lines ? draftTerms(lines, source) : {};
  const term = terms[termIndexAt(terms, at)];
  const typed = term?.tokens[0] && term.body.typed.trim();
  return typed && typed.length <= MAX_QUOTED_LENGTH ? typed : undefined;
}

/** Whether all links of a chain are valid, and it only fails to reach the end of the proof. */
export function stopsShort(checked: CheckedChain): boolean {
  return checked.status === 'unfinished' || firstCodeOf(checked) === 'claim.end';
}

function obstacleInQuestion({ model, requirements }: CheckedChain): string | undefined {
  if (requirements.claim === 'similar' && !requirements.to) {
    return 'it needs to know where the chain should end, so add --to, or leave out --claim similar';
  }
  return model && obstacleInModel(model);
}

/** The planner knows one proof: that of the bound for consensus with crashes. */
export function obstacleInModel(model: Model): string | undefined {
  if (failuresName(model) !== 'crash') {
    return `it only continues a chain for crashes, not for failures=${failuresName(model)}`;
  }
  if (model.problem && !isPlainConsensus(model.problem)) {
    return 'it only continues a chain for consensus, and this one is about another problem';
  }
  return whyNoProof(model);
}

function obstacleInForm(checked: CheckedChain): string | undefined {
  if (checked.statements?.isPath) {
    return 'it only continues a single chain, and the statements in this file do not form one';
  }
  const fault = checked.status === 'rejected' ? checked.faulty.faults[0] : undefined;
  if ((fault && isForbiddenGap(fault)) || checked.gaps.length > 0) {
    return 'it cannot continue a chain with gaps, so write out the links that are left out';
  }
  const isAboutStep = /^(link\.|execution\.|claim\.start)/.test(firstCodeOf(checked));
  return stopsShort(checked) || isAboutStep ? undefined : ERROR_FIRST;
}

function obstacleAtStart({ execution, at }: KeptStep): string | undefined {
  if (isUnanimous(execution, 0) || isUnanimous(execution, 1)) {
    return undefined;
  }
  const { inputs } = execution;
  return inputs.every((input) => input === inputs[0] && input <= 1)
    ? `it only continues a chain that starts without failures, so add ${inputs.join('')} ` +
        `above line ${at.line}, and put ~ before the execution on that line`
    : 'it only continues a chain that starts with all inputs 0 or all inputs 1';
}

function firstCodeOf(checked: CheckedChain): string {
  return checked.status === 'rejected' ? codeOf(checked.faulty.faults[0]) : '';
}
