import { isUnparsed } from '../faults/faults.js';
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

  if (model && lacks) {
    return { kind: 'lacking', model, lacks };
  }
  const isUnreadable = model === undefined || (isUnparsed(faulty) && !listsAllErrors);
  return { kind: isUnreadable ? 'invalid' : 'rejected' };
}
