import { modelFault } from '../../kernel/model/model.js';
import { whyNoProof } from '../../similarity/generate/provable.js';
import type { RejectedChain } from '../check/checked-chain.js';
import type { ChainFault } from '../faults/faults.js';
import { explainRequirement } from '../requirements/requirements.js';

/** If the required model has no proof, returns a hint that does not ask for a chain in it. */
export function unprovableModelHint(
  fault: ChainFault,
  { requirements, first }: RejectedChain,
): string | undefined {
  if (fault.kind !== 'demand' || fault.fault.code !== 'claim.model') return undefined;

  const { claim, from, to, model } = requirements;
  const required = { ...fault.fault.found, ...model };
  const asksForLess = claim === 'similar' || (from && to);
  const noProof = asksForLess || modelFault(required) ? undefined : whyNoProof(required);
  return noProof && explainRequirement(fault.fault, requirements, first, noProof).hint;
}
