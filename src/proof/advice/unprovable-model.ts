import { modelFault } from '../../kernel/model/model.js';
import { whyNoProof } from '../../similarity/generate/provable.js';
import type { RejectedChain } from '../check/checked-chain.js';
import type { ChainFault } from '../faults/faults.js';
import { asksForBound, explainRequirement } from '../requirements/requirements.js';

/** If the required model has no proof, returns a hint that does not ask for a chain in it. */
export function unprovableModelHint(
  fault: ChainFault,
  { requirements, first }: RejectedChain,
): string | undefined {
  if (fault.kind !== 'demand' || fault.fault.code !== 'claim.model') return undefined;

  const required = { ...fault.fault.found, ...requirements.model };
  const noProof =
    asksForBound(requirements) && !modelFault(required) ? whyNoProof(required) : undefined;
  return noProof && explainRequirement(fault.fault, requirements, first, noProof).hint;
}
