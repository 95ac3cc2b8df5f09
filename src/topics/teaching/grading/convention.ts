import { type Marking, simpleMarking } from './grade.js';

/*
 * A convention is the numbering of processes or rounds (from 0 or from 1) or the direction of a
 * chain. An answer that would earn more under another convention never gets a final lower grade.
 */

/** What a marking's worth depends on, apart from the marking itself. */
interface PartScoring {
  readonly isPartial?: boolean | undefined;
}

/** Another way to read an answer than the one that is assumed. */
export interface OtherConvention {
  /** Returns undefined if the answer, or its marking so far, rules out this convention. */
  readonly mark: (soFar: Marking) => Promise<Marking | undefined>;
  /** Set if the convention earns no points by itself. It says why, and how to settle the grade. */
  readonly doubt?: string;
  /** True if the assumed convention is no more likely, so that partial credit needs both. */
  readonly isAsLikely?: boolean;
}

/**
 * Marks an answer again under each other convention, until it is right. A better result replaces
 * the assumed one, or leaves the grade open if its convention is in doubt.
 */
export async function tryOtherConventions(
  assumed: Marking,
  conventions: readonly OtherConvention[],
  part: PartScoring,
): Promise<Marking> {
  let best = assumed;
  for (const { mark, doubt, isAsLikely = false } of conventions) {
    if (best.status === 'right') break;
    const other = await mark(best);
    if (other === undefined) continue;

    const gain = rankOf(other, part) - rankOf(best, part);
    if (gain <= 0 && !isAsLikely) continue;
    if (doubt !== undefined && gain !== 0) return openMarking(best, doubt);
    best = other;
  }
  return best;
}

/** Returns the marking that may earn more, or the `preferred` one if they earn the same. */
export function betterMarking(preferred: Marking, other: Marking, part: PartScoring): Marking {
  return rankOf(other, part) > rankOf(preferred, part) ? other : preferred;
}

/**
 * Orders markings by what they may earn. An open answer may still earn all points, unless it has
 * a proposed score or is unreadable, as every answer with a p0 is when it is counted from 1.
 */
function rankOf({ status, share = 0, proposedShare, faults }: Marking, part: PartScoring): number {
  if (status === 'right') return Number.POSITIVE_INFINITY;
  if (status === 'wrong') return part.isPartial ? share : 0;
  if (proposedShare !== undefined) return proposedShare;

  const isUnreadable = faults('few').some(
    ({ code }) => code.startsWith('format.') || code === 'answer.unclear',
  );
  return isUnreadable ? 0 : 1;
}

function openMarking({ tally }: Marking, doubt: string): Marking {
  return { ...simpleMarking('open', 'answer.unclear', doubt), ...(tally && { tally }) };
}
