import type { ProofLevel } from '../../lower-bound/levels/level.js';
import { levelPlan } from '../../lower-bound/levels/level-words.js';
import { DEFAULT_NAMES } from '../../text/names.js';
import { type BoardPair, chainBoard, pairOf } from './pair.js';
import { describeSpread, stillZero } from './step-sentences.js';

/** The two ends of a level. Only the ends of a link have a witness, and so show views. */
export function levelPair({
  first,
  last,
  links,
  chain: { model },
  claim,
  isLink,
}: ProofLevel): BoardPair {
  // Marks show who would report one changed message. For larger changes they cover everything.
  const isMarked = isLink || 'to' in claim;
  const before = chainBoard(model, first, isMarked ? last : first);
  const after = chainBoard(model, last, isMarked ? first : last);
  if (isLink) return pairOf(before, after);
  return {
    before,
    after,
    captions: ['First execution of this level', 'Last execution of this level'],
    outcome: undefined,
    between: { links: Number(links) },
  };
}

export function levelSentence(level: ProofLevel): string {
  const { comparison } = levelPair(level).after;
  return (
    levelPlan(level, DEFAULT_NAMES) ?? `${stillZero(comparison)} ${describeSpread(comparison)}`
  );
}
