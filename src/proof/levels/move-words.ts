import type { Model } from '../../kernel/index.js';
import { capitalize } from '../../support/text/capitalize.js';
import { plural } from '../../support/text/count.js';

/* The sentences of the textbook's argument that its figure and the explorer's tour share. */

export const LAST_ROUND_REASON =
  'The receiver notices, but has no round left in which to tell anyone.';

/** Why a message of this round, which is not the last, cannot simply be lost. */
export function receiverTells(receiver: string, round: number): string {
  return `This time, ${receiver} has a round left, and tells the others in round ${round + 1}.`;
}

export const NO_WITNESS = 'Every correct process notices, so this is not a link (≁).';

/** `silence p0 from round 2`. If there is only one round, it goes without saying. */
export function silencingTitle(process: string, round: number, rounds: number): string {
  return `silence ${process}${rounds === 1 ? '' : ` from round ${round}`}`;
}

export function inputTitle(process: string): string {
  return `nobody hears ${process} now, so change its input`;
}

/** The heading of a step, in the figure and in both explorers. */
export function stepHeading(number: number, title: string, { isBackwards = false } = {}): string {
  return `Step ${number}${isBackwards ? ' backwards' : ''}. ${capitalize(title)}`;
}

/** `step 1` or `steps 1–3`, for numbers in increasing order. */
export function stepRange(numbers: readonly number[]): string {
  const [first, second] = numbers;
  if (second === undefined) return `step ${first}`;
  const isRun = numbers.at(-1)! - first! < numbers.length;
  return `steps ${isRun ? `${first}–${numbers.at(-1)}` : numbers.join(', ')}`;
}

/** The bound is in terms of f, unless the argument has fewer rounds than that. */
export function processesNeeded(model?: Pick<Model, 'f' | 'rounds'>): string {
  const least = model && model.rounds < model.f ? model.rounds + 2 : 'f+2';
  return `We need n ≥ ${least} processes, to leave a receiver and a witness.`;
}

/** Why the argument stops at min(f, n−2) rounds. */
export function noCrashLeft({ n, f }: Pick<Model, 'n' | 'f'>): string {
  if (n < f + 2)
    return (
      `With ${n - 1} ${plural(n - 1, 'round', 'rounds')}, the argument would take ${n + 1} ` +
      `processes, but there are only ${n}.`
    );
  return (
    `With ${f + 1} rounds, the argument would take ${f + 1} crashes in one execution, but ` +
    `only ${f} ${plural(f, 'is', 'are')} allowed.`
  );
}
