import type { Reading } from '../../support/input/reading.js';
import { type ProofEvidence, withSecondProof } from './evidence.js';
import { DEFAULT_GOAL, type Goal } from './goal.js';
import { type FinalVerdict, judge } from './judge.js';

/**
 * The verdict on a whole text, which may have a second proof besides the one that was checked.
 * @param reading the reading in which the checker has found its evidence
 */
export async function fileVerdict(
  evidence: ProofEvidence,
  reading: Reading,
  goal: Goal = DEFAULT_GOAL,
): Promise<FinalVerdict> {
  return judge(await withSecondProof(evidence, reading), goal);
}
