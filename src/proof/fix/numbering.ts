import { checkAgain } from '../check/check-again.js';
import type { CheckedSource } from '../check/checked-chain.js';
import { isFalseStep } from '../faults/faults.js';
import { tokenNamingPn, tokensOf } from './draft.js';
import type { DraftTerms } from './draft-terms.js';

interface NumberedDraft extends Omit<DraftTerms, 'model'> {
  readonly source: CheckedSource;
  readonly model: { readonly n: number };
}

/**
 * Whether a draft's author numbers the processes from p1. A draft that does not state its numbering
 * is read from p0, but it evidently counts from p1 if it never names p0, and either names p_n or
 * reads better from p1.
 */
export async function countsFromOne(draft: NumberedDraft): Promise<boolean> {
  const { source, modelLine, model } = draft;
  const stated = modelLine?.number('first');
  if (stated !== undefined) return stated === 1;
  if (source.reading.first === 1) return true;

  const named = tokensOf(draft, 'process', 'witness');
  if (named.length === 0 || mentionsOfP0(draft) > 0) return false;
  return tokenNamingPn(draft, model.n) !== undefined || readsBetterFromOne(draft);
}

export function mentionsOfP0(draft: Pick<DraftTerms, 'terms'>): number {
  return tokensOf(draft, 'process', 'witness').filter(({ text }) => text === '0').length;
}

/**
 * Whether fewer steps are false if the draft is read from p1. If none is false either way, the
 * first failure decides, because authors follow the textbook and start with the first process.
 */
async function readsBetterFromOne(draft: NumberedDraft): Promise<boolean> {
  const fromOne = await falseSteps(draft.source, 1);
  if (fromOne === undefined) return false;

  const [firstFaulty] = tokensOf(draft, 'process');
  if (fromOne === 0 && firstFaulty?.text === '1') return true;

  const fromZero = await falseSteps(draft.source, 0);
  return fromZero === undefined ? fromOne === 0 : fromOne < fromZero;
}

/** Counts the false steps under one numbering. Undefined if a part of the text is unreadable. */
async function falseSteps(source: CheckedSource, first: number): Promise<number | undefined> {
  const reading = source.reading.withoutNotes();
  reading.first = first;
  const checked = await checkAgain({ ...source, reading }, { all: true, gaps: 'reject' });
  if (checked.status === 'undecided') return undefined;
  if (checked.status !== 'rejected') return 0;

  const { faults, more } = checked.faulty;
  if (faults.some(({ kind }) => kind === 'unreadable')) return undefined;
  return faults.filter(isFalseStep).length + more;
}
