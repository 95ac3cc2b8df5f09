import type { Model } from '../../kernel/model/model.js';
import type { ProofVerdict } from '../../kernel/proof/verdict.js';
import { chainEvidence, type ProofEvidence } from '../verdict/evidence.js';
import type { ReadProof } from './format/result.js';
import { unusedLemma } from './unused-lemma.js';

/** The evidence in the kernel's verdict on a proof with lemmas. */
export function lemmasEvidence(
  read: ReadProof,
  model: Model,
  verdict: ProofVerdict,
): ProofEvidence {
  if (verdict.kind === 'too-long') {
    return { kind: 'incomplete' };
  }

  // The end is checked last, so every step before it is valid.
  const stepsHold = verdict.kind === 'accepted' || verdict.fault.code === 'claim.end';
  if (!stepsHold || unusedLemma(read)) {
    return { kind: 'rejected' };
  }
  return verdict.kind === 'accepted'
    ? chainEvidence(verdict)
    : { kind: 'lacking', model, lacks: ['ends'] };
}
