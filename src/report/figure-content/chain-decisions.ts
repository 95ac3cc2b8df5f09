import type { Value } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { failuresOf } from '../../model/failures/failure-kinds.js';
import { deadlineText, namesFor, problemName, whyForced } from '../../model/problem/describe.js';
import { deadlineWithin } from '../../model/problem/problem.js';
import type { Excerpt } from '../../similarity/chain/excerpt.js';
import { DecisionTracker, type ForcedDecision } from '../../similarity/chain/forced-decision.js';
import { hasMoreWitnesses } from '../../similarity/link/deadline-witness.js';
import { count } from '../../support/text/count.js';
import { type Names, valueName } from '../../support/text/names.js';
import { impossibility } from '../chain/conclusion.js';
import { type HidingOptions, hides } from './hidden-parts.js';

/*
 * The decisions that any correct algorithm would have to make along a chain: validity fixes one,
 * and each valid link carries it to the next execution. In a contradiction, validity requires
 * another value (`required`) than the one that was carried. An excerpt is a sequence of consecutive
 * executions of a chain.
 */

export interface DecisionOptions extends Pick<HidingOptions, 'blank'> {
  /** Whether to show the forced decisions (default true). They also need the inputs to be shown. */
  readonly decisions?: boolean | undefined;
  readonly values?: boolean | undefined;
  readonly names?: Names | undefined;
}

/** What a figure says about the decisions along an excerpt. */
export interface ChainDecisions {
  readonly decisions: readonly (ForcedDecision<string> | undefined)[];
  /** The positions of the first contradiction (second) and of the execution it is derived from. */
  readonly contradiction: readonly [from: number, to: number] | undefined;
  /** How validity and the links force the decisions, if there are any. */
  readonly reasoning: string | undefined;
  /** What follows from the contradiction. */
  readonly conclusion: string | undefined;
}

export function chainDecisions(
  { model, steps, forced, isSketch, isList }: Excerpt,
  options: DecisionOptions,
): ChainDecisions {
  const { decisions: isWanted = true, values = true, names } = options;
  const isShown = isWanted && values && !hides(options, 'contents');
  const tracker = isShown ? new DecisionTracker(model) : undefined;
  const named = (value: Value) => valueName(namesFor(model, names ?? {}), value);
  const decisions = steps.map((step, i): ForcedDecision<string> | undefined => {
    const carrying = step.isClaimed ? { ...step, gap: 'connected' } : step;
    const found = tracker?.next(carrying, i === 0 ? forced : undefined);
    if (found === undefined) return undefined;
    const { value, reason, required } = found;
    return {
      value: named(value),
      reason,
      required: required === undefined ? undefined : named(required),
      ...(model.problem && { because: whyForced(model, step.execution, names ?? {}) }),
    };
  });
  const to = decisions.findIndex((it) => it?.required !== undefined);
  const from = decisions.findLastIndex((it, i) => i === 0 || (i < to && it?.reason === 'validity'));
  const isBroken = decisions.some((it, i) => decisions[i - 1] && it?.reason !== 'link');
  const sentences = [
    ...(decisions[0]?.reason === 'link'
      ? [`Validity and the links before this excerpt force the decision ${decisions[0].value}.`]
      : []),
    ...(isList && !decisions.some((it) => it?.reason === 'link')
      ? ['Validity then forces the decisions that are shown.']
      : linkRule(model)),
    ...(isBroken && !isList
      ? ['The decision is not carried across ≁, which is an invalid link.']
      : []),
  ];
  return {
    decisions,
    contradiction: to < 0 ? undefined : [from, to],
    reasoning: decisions.some(Boolean) ? sentences.join(' ') : undefined,
    conclusion: to < 0 ? undefined : contradictionText(model, isSketch),
  };
}

function contradictionText(model: Model, isSketch = false): string {
  return isSketch
    ? 'With every link written out, the result would contradict validity.'
    : `The result contradicts validity, so ${impossibility(model)}`;
}

/** The opening sentence of the proof by contradiction. */
export function supposition(model: Model): string {
  const { problem, rounds } = model;
  const name = problem ? problemName(model) : 'consensus';
  const deadline = deadlineWithin(model);
  const when = deadline ? `, and decides ${deadlineText(deadline)}` : '';
  const size = `${count(rounds, 'round')} with ${failuresOf(model).budget(model.f)}`;
  return `Suppose that an algorithm solves ${name} in ${size}${when}.`;
}

/** Explains the sign ∼ to a reader who has not seen one yet. */
export function linkReading(model: Model): string {
  const witness = hasMoreWitnesses(model)
    ? 'has the same view on both sides until it decides'
    : 'is correct and has the same view (input and received messages) on both sides';
  return (
    `In a link ∼, the process named there ${witness}. ` +
    'So it decides the same value, and the others must agree.'
  );
}

function linkRule({ problem }: Model): readonly string[] {
  const correct = problem?.uniform ? '' : 'is correct and ';
  const until = problem?.deadline ? ' until it decides' : '';
  const sentences = [
    `Each ∼ preserves the decision, because the process that it names ${correct}has the same ` +
      `view on both sides${until}, and the others must agree with it.`,
    problem?.deadline &&
      'A process decides at its mark, because it has the same view as in an execution whose ' +
        'deadline has come.',
    problem?.uniform && 'Agreement is uniform, so the others must follow it even if it fails.',
  ];
  return sentences.flatMap((sentence) => sentence || []);
}
