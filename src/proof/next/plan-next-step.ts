import { isUnanimous } from '../../kernel/model/execution.js';
import { failuresName } from '../../model/failures/adversary.js';
import { isPlainConsensus } from '../../model/problem/question.js';
import { whyNoProof } from '../../similarity/generate/provable.js';
import { grouped } from '../../support/text/count.js';
import type { CheckedChain } from '../check/checked-chain.js';
import type { KeptStep } from '../check/kept-steps.js';
import { codeOf, isForbiddenGap } from '../faults/faults.js';
import { courseOf } from './course.js';
import { inputsLeft, type PlannedLink, planLink } from './induction.js';
import type { UnfinishedText } from './next-line.js';
import type { NextStep } from './next-step.js';
import { validSteps } from './valid-steps.js';

/** Reading a longer text again takes over 0.1 s, which only a request for the line justifies. */
const MAX_BYTES = 64_000;
const MAX_BYTES_WITH_LINE = 250_000;

const ERROR_FIRST = 'it cannot continue a chain with this error, so fix that first';

interface PlanRequest {
  /** Whether to add the next line as a fix. */
  readonly withLine?: boolean | undefined;
}

/** How a chain can go on, or why it cannot. It has both if there are goals, but no line. */
export interface Continuation {
  readonly next?: NextStep;
  /** Why there is no next line, in a clause whose subject "it" is the planner. */
  readonly obstacle?: string;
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
  const { model } = checked;
  const obstacle = obstacleInQuestion(checked) ?? obstacleInForm(checked);
  if (obstacle || !model) {
    return { obstacle: obstacle ?? ERROR_FIRST };
  }
  const source = 'source' in checked ? checked.source : undefined;
  if (!source || source.text.length > (withLine ? MAX_BYTES_WITH_LINE : MAX_BYTES)) {
    const limit = `at most ${grouped(MAX_BYTES_WITH_LINE)} bytes`;
    return { obstacle: `it only continues a chain in text notation of ${limit}` };
  }

  const text = { checked, model, source, steps: await validSteps(source) };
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
  return 'fix' in line ? { next: { ...next, ...line } } : { next, ...line };
}

function planFrom({
  checked,
  model,
  steps,
}: UnfinishedText):
  | { readonly next: NextStep; readonly link: PlannedLink }
  | { readonly obstacle: string } {
  const [start, ...later] = steps;
  const last = steps.at(-1);
  const badStart = start && obstacleAtStart(start);
  if (!start || !last || badStart || firstCodeOf(checked) === 'claim.start') {
    return { obstacle: badStart ?? ERROR_FIRST };
  }

  const course = courseOf(
    model,
    start.execution,
    later.map((step) => step.execution),
  );
  const link = planLink(model, course);
  if (link === undefined) {
    const place = `line ${last.at.line}`;
    return {
      obstacle: isUnanimous(last.execution, course.target)
        ? `the chain already reaches the end of the proof on ${place}`
        : `it knows no link that leads on from the execution on ${place}`,
    };
  }

  const { execution, at } = last;
  const isReversed = course.target === 0 && model.problem === undefined;
  const next: NextStep = {
    execution,
    at,
    first: checked.first,
    inputsLeft: inputsLeft(course),
    ...(isReversed && { isReversed }),
    goals: link.goals,
  };
  return { next, link };
}

/** Whether all links of a chain are valid, and it only fails to reach the end of the proof. */
export function stopsShort(checked: CheckedChain): boolean {
  return checked.status === 'unfinished' || firstCodeOf(checked) === 'claim.end';
}

/** The planner knows one proof: that of the bound for consensus with crashes. */
function obstacleInQuestion({ model, requirements }: CheckedChain): string | undefined {
  if (requirements.claim === 'similar') {
    return 'it only leads to the lower bound, so leave out --claim similar';
  }
  if (requirements.from || requirements.to) {
    return 'it chooses the ends of the chain itself, so leave out --from and --to';
  }
  if (model === undefined) {
    return undefined;
  }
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
