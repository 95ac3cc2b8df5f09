import { diagnosticOf } from '../../../support/input/diagnostic.js';
import type { Marking } from './grade.js';

/*
 * A convention is the numbering of processes or rounds (from 0 or from 1) or the direction of a
 * chain. An answer that would earn more under another convention never gets a final lower grade.
 */

/** The ways to read one answer. */
export interface Conventions {
  /** Marks the answer under the convention that is assumed. */
  readonly mark: () => Promise<Marking>;
  /** The conventions that nothing rules out. */
  readonly others: readonly OtherConvention[];
}

export interface OtherConvention {
  /** Returns undefined if the answer, or its marking so far, rules out this convention. */
  readonly mark: (soFar: Marking) => Promise<Marking | undefined>;
  /** Set if the convention earns no points by itself. It says why, and how to settle the grade. */
  readonly doubt?: string;
  /** True if the assumed convention is no more likely, so that partial credit needs both. */
  readonly isAsLikely?: boolean;
}

/**
 * Marks an answer and, unless it is right, marks it again under each other convention. A better
 * result replaces the first one, or leaves the grade open if its convention is in doubt.
 */
export async function markUnderConventions(
  { mark, others }: Conventions,
  { isPartial = false }: { readonly isPartial?: boolean | undefined },
): Promise<Marking> {
  let best = await mark();
  for (const { mark: markAgain, doubt, isAsLikely = false } of others) {
    if (best.status === 'right') break;
    const other = await markAgain(best);
    if (other === undefined) continue;
    const gain = rankOf(other, isPartial) - rankOf(best, isPartial);
    if (gain <= 0 && !isAsLikely) continue;
    if (doubt !== undefined && gain !== 0) return openMarking(best, doubt);
    best = other;
  }
  return best;
}

/**
 * Orders markings by what they may earn. An open answer may still earn all points, unless it has
 * a proposed score or is unreadable, as every answer with a p0 is when it is counted from 1.
 */
function rankOf({ status, share = 0, proposedShare, faults }: Marking, isPartial: boolean): number {
  if (status === 'right') return Number.POSITIVE_INFINITY;
  if (status === 'wrong') return isPartial ? share : 0;
  if (proposedShare !== undefined) return proposedShare;
  const isUnreadable = faults('few').some(
    ({ code }) => code.startsWith('format.') || code === 'answer.unclear',
  );
  return isUnreadable ? 0 : 1;
}

function openMarking({ tally }: Marking, doubt: string): Marking {
  const faults = [diagnosticOf('answer.unclear', undefined, doubt)];
  return { status: 'open', faults: () => faults, ...(tally && { tally }) };
}
