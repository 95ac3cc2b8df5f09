import { whyNoProof } from '../../similarity/generate/provable.js';
import { isUnparsed } from '../faults/faults.js';
import { asksForBound } from '../requirements/requirements.js';
import { chainEvidence, type ProofEvidence } from '../verdict/evidence.js';
import type { CheckedChain, RejectedChain } from './checked-chain.js';

/**
 * The evidence in a checked chain file.
 * @param listsAllErrors whether a line that cannot be read is only one more error of the chain
 */
export async function evidenceOf(
  checked: CheckedChain,
  { listsAllErrors = false } = {},
): Promise<ProofEvidence> {
  if (checked.status === 'rejected') {
    return faultEvidence(checked, listsAllErrors);
  }
  if (checked.kernelVerdict === undefined) {
    return { kind: 'incomplete' };
  }

  const [gap] = checked.gaps;
  const gaps = gap && { firstAt: gap.at, areUndecided: checked.status === 'undecided' };
  return { ...chainEvidence(checked.kernelVerdict), gaps };
}

/** The faults of a chain whose pieces do not join are those of the pieces. */
async function faultEvidence(
  checked: RejectedChain,
  listsAllErrors: boolean,
): Promise<ProofEvidence> {
  const pieces = checked.source?.hasPieces ? await import('./pieces.js') : undefined;
  const { model, faulty, lacks } = (await pieces?.asPieces(checked)) ?? checked;

  if (model === undefined) {
    return { kind: 'invalid' };
  }
  if (lacks) {
    return { kind: 'lacking', model, lacks };
  }

  // At a size that has no proof for even one round, even a right statement may have no instance.
  const [fault] = faulty.faults;
  const lacksInstance = fault.kind === 'unreadable' && fault.lacksInstance;
  const isInVain =
    lacksInstance &&
    asksForBound(checked.requirements) &&
    whyNoProof({ ...model, rounds: Math.max(model.rounds, 1) });
  const isUnreadable = isUnparsed(faulty) && !listsAllErrors && !isInVain;
  return { kind: isUnreadable ? 'invalid' : 'rejected' };
}
