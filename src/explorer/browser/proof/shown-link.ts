import { forcedValue } from '../../../kernel/chain/problem.js';
import type { ProofLevel } from '../../../proof/levels/level.js';
import type { NumberedStep } from '../../../similarity/chain/excerpt.js';
import type { ForcedDecision } from '../../../similarity/chain/forced-decision.js';
import { valueName } from '../../../support/text/names.js';
import { refutedIn, rejectionOf } from '../../embedded-chain.js';
import { rowOf } from '../../rows/proof-row.js';
import type { TourStop } from '../../tour/stop.js';
import { shownStep } from '../../views/shown-step.js';
import type { ChainContext, ShownLink } from './panel.js';

/** Compares the ends of a level, and adds what the page knows about them. */
export function shownLink(
  page: ChainContext,
  level: ProofLevel,
  stop: TourStop | undefined,
  inner: ProofLevel | undefined,
): ShownLink {
  const { subject, names } = page;
  const words = stop ?? page.moves?.wordsOf(level);
  return {
    ...shownStep(subject, level, {
      names,
      hasExtraRound: stop?.kind === 'limit',
      pair: stop?.pair,
    }),
    stop,
    words,
    row: words?.row ?? (level.isLink || stop?.kind === 'attempt' ? undefined : rowOf(level, names)),
    inner,
    forcedAt: (step) => forcedAt(step, page, stop),
    process: undefined,
  };
}

/**
 * A page about an algorithm shows that algorithm's own decisions instead. The moves hold whatever
 * the decision is, so they show none.
 */
function forcedAt(
  { index, execution }: Pick<NumberedStep, 'index' | 'execution'>,
  { subject, chain: { model, whole }, names }: ChainContext,
  stop: TourStop | undefined,
): ForcedDecision<string> | undefined {
  if (stop && ['attempt', 'move', 'limit'].includes(stop.kind)) return undefined;
  const [carried, valid] = [whole.first, execution].map((it) => forcedValue(model, it));
  if (carried === undefined || refutedIn(subject) || rejectionOf(subject)?.link === Number(index))
    return undefined;
  if (stop?.kind === 'goal')
    return valid === undefined ? undefined : { value: valueName(names, valid), reason: 'validity' };
  return {
    value: valueName(names, carried),
    reason: index === whole.from ? 'validity' : 'link',
    required: valid === undefined || valid === carried ? undefined : valueName(names, valid),
  };
}
