import { isUnanimous } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { failuresName } from '../../model/failures/adversary.js';
import { isPlainConsensus } from '../../model/problem/question.js';
import { whyNoProof } from '../../similarity/generate/provable.js';
import type { CheckedChain, CheckedSource } from '../check/checked-chain.js';
import { codeOf } from '../faults/faults.js';
import { courseOf } from './course.js';
import { inputsLeft, planLink } from './induction.js';
import type { NextStep } from './next-step.js';
import { validSteps } from './valid-steps.js';

/** Reading a longer text again takes over 0.1 s, which only a request for the line justifies. */
const MAX_BYTES = 64_000;
const MAX_BYTES_WITH_LINE = 250_000;

/**
 * Says how a chain can go on from its last valid execution, which is either its end or the one
 * before its first invalid step. Returns undefined unless the chain is an attempt at the bound for
 * consensus with crashes, has no gaps, and starts with equal inputs and no failures.
 * @param withLine whether to add the next line as a fix
 */
export async function planNextStep(
  checked: CheckedChain,
  { withLine = false }: { readonly withLine?: boolean | undefined } = {},
): Promise<NextStep | undefined> {
  const { model, first } = checked;
  const source = sourceToContinue(checked, withLine ? MAX_BYTES_WITH_LINE : MAX_BYTES);
  if (!source || !model || !hasTextbookProof(model) || !aimsAtBound(checked)) {
    return undefined;
  }

  const steps = await validSteps(source);
  const [start, ...later] = steps.map((step) => step.execution);
  const last = steps.at(-1);
  if (!start || !last || !(isUnanimous(start, 0) || isUnanimous(start, 1))) {
    return undefined;
  }

  const course = courseOf(model, start, later);
  const link = planLink(model, course);
  if (link === undefined) {
    return undefined;
  }

  const { execution, at } = last;
  const isReversed = course.target === 0 && model.problem === undefined;
  const next: NextStep = {
    execution,
    at,
    first,
    inputsLeft: inputsLeft(course),
    ...(isReversed && { isReversed }),
    goals: link.goals,
  };
  if (!withLine) {
    return next;
  }
  const { nextLine } = await import('./next-line.js');
  const fix = await nextLine({ checked, model, source, steps }, link);
  return fix ? { ...next, fix } : next;
}

/** Whether all links of a chain are valid, and it only fails to reach the end of the proof. */
export function stopsShort(checked: CheckedChain): boolean {
  if (checked.status !== 'rejected') {
    return checked.status === 'unfinished';
  }
  return codeOf(checked.faulty.faults[0]) === 'claim.end';
}

function sourceToContinue(checked: CheckedChain, maxBytes: number): CheckedSource | undefined {
  const source = 'source' in checked ? checked.source : undefined;
  const isOneChain = checked.gaps.length === 0 && !checked.statements?.isPath;
  if (!source || source.text.length > maxBytes || !isOneChain) {
    return undefined;
  }
  return stopsShort(checked) || hasInvalidStep(checked) ? source : undefined;
}

function hasInvalidStep(checked: CheckedChain): boolean {
  if (checked.status !== 'rejected') {
    return false;
  }
  const [fault] = checked.faulty.faults;
  const isGap = fault.kind === 'rejected' && fault.isGap;
  return !isGap && /^(link|execution)\./.test(codeOf(fault));
}

function hasTextbookProof(model: Model): boolean {
  const isConsensus = !model.problem || isPlainConsensus(model.problem);
  return isConsensus && failuresName(model) === 'crash' && whyNoProof(model) === undefined;
}

function aimsAtBound({ requirements: { claim, from, to } }: CheckedChain): boolean {
  return claim !== 'similar' && from === undefined && to === undefined;
}
