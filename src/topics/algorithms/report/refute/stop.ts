import { grouped } from '../../../../support/text/count.js';
import type { NotFound, SystemSize } from '../../analyses/plan/refutation.js';
import type { SearchStop } from '../../engine/search/extent.js';

/** A search that needs more than this many times the work is out of reach. */
const FEASIBLE_FACTOR = 30;

/** The growth is shown for this many rounds. */
const SHOWN_ROUNDS = 4;

/**
 * How far the exhaustive search, which merges executions with equal states, got before its limit,
 * and what to try next. Empty for other searches. `looked` is what was searched, and `provable` is
 * a smaller size for which the search finishes.
 */
export function stopWords(notFound: NotFound): readonly string[] {
  const { looked, model, provable } = notFound;
  if (looked.kind !== 'merged' || looked.stop === undefined) return [];
  const { stop } = looked;
  const sentences = [
    `The search stopped in round ${stop.round} of ${model.rounds}.${growthText(stop)}`,
    stop.asymmetry &&
      `The processes could not be treated as interchangeable, because ${stop.asymmetry}.`,
    outlookText(stop),
    provable && `Try ${sizeOptions(provable)}, for which the search is complete within seconds.`,
  ];
  return sentences.filter((it) => typeof it === 'string');
}

/** Whether removing the limit may well lead to a verdict. */
export function mayFinish({ looked }: NotFound): boolean {
  const stop = looked.kind === 'merged' ? looked.stop : undefined;
  return stop === undefined || (stop.factor ?? Number.POSITIVE_INFINITY) <= FEASIBLE_FACTOR;
}

function sizeOptions({ n, f, values }: SystemSize): string {
  return `-n ${n} -f ${f}${values === undefined ? '' : ` --values ${values}`}`;
}

function growthText({ statesByRound }: SearchStop): string {
  const counts = statesByRound
    .map(
      (states, round) =>
        `${grouped(states)} ${round === 0 ? 'at the start' : `after round ${round}`}`,
    )
    .slice(-SHOWN_ROUNDS);
  return counts.length < 2 ? '' : ` Number of states: ${counts.join(', ')}.`;
}

function outlookText({ factor, seconds }: SearchStop): string | undefined {
  // A short search was stopped by a limit on states, and says little about the rest.
  if (seconds < 1) return undefined;
  if (factor === undefined)
    return 'It could not get far in that round, so this size is probably out of reach.';
  const times = grouped(Number(Math.max(2, factor).toPrecision(1)));
  const estimate = `At this rate, the whole search would take about ${times} times as long`;
  return factor <= FEASIBLE_FACTOR
    ? `${estimate}, or more if it keeps growing.`
    : `${estimate}, so this size is out of reach.`;
}
