import { forcedValue } from '../../../kernel/chain/problem.js';
import type { ProofLevel } from '../../../proof/levels/level.js';
import type { NumberedStep } from '../../../similarity/chain/excerpt.js';
import type { ForcedDecision } from '../../../similarity/chain/forced-decision.js';
import { compare } from '../../../similarity/link/comparison.js';
import { linkReason } from '../../../similarity/link/link-reason.js';
import { valueName } from '../../../support/text/names.js';
import { refutedIn, rejectionOf } from '../../embedded-chain.js';
import { endsOf } from '../../indexed-chain.js';
import { type ChainSpan, rowOf } from '../../rows/proof-row.js';
import type { ChainSubject } from '../../subject/subject.js';
import { compareLonger } from '../../tour/limit.js';
import type { TourStop } from '../../tour/stop.js';
import type { ChainContext, LevelStatus, ShownLink } from './panel.js';

/** Compares the ends of a level, and adds what the page knows about them. */
export function shownLink(
  page: ChainContext,
  level: ProofLevel,
  stop: TourStop | undefined,
  inner: ProofLevel | undefined,
): ShownLink {
  const { subject, chain, names } = page;
  const [before, after] = endsOf(level);
  const hasExtraRound = stop?.kind === 'limit';
  const comparison = hasExtraRound
    ? compareLonger(level)
    : compare(chain.model, before.execution, after.execution);
  const tipping = level.isLink ? refutedIn(subject)?.tipping : undefined;
  const words = stop ?? page.moves?.wordsOf(level);
  return {
    level,
    before,
    after,
    comparison,
    names,
    reason: linkReason(comparison),
    fault: faultIn(level, subject),
    status: statusOf(level, subject),
    stop,
    words,
    row: words?.row ?? (level.isLink || stop?.kind === 'attempt' ? undefined : rowOf(level, names)),
    inner,
    forcedAt: (step) => forcedAt(step, page, stop),
    witness: level.isLink ? (after.witness ?? comparison.witnesses[0]) : undefined,
    process: undefined,
    decisions: tipping?.link === String(after.index) ? tipping : undefined,
  };
}

export function statusOf(level: ChainSpan, subject: ChainSubject): LevelStatus | undefined {
  if (subject.kind === 'generated') return undefined;
  if (faultIn(level, subject)) return 'invalid';
  const gap = subject.filled?.find(
    ([from, to]) => BigInt(from) < level.to && level.from < BigInt(to),
  );
  if (gap === undefined) return undefined;
  return BigInt(gap[0]) <= level.from && level.to <= BigInt(gap[1]) ? 'gap' : 'has gaps';
}

/** Why the checker rejects a level. A rejected chain ends at its invalid link. */
function faultIn(level: ChainSpan, subject: ChainSubject): string | undefined {
  const { link, reason, hint } = rejectionOf(subject) ?? {};
  if (link !== Number(level.to)) return undefined;
  if (!level.isLink) return `This part proves nothing, because link ${link} is invalid.`;
  return hint === undefined ? `${reason}.` : `${reason}. Hint: ${hint}.`;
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
