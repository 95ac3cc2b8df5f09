import type { Claim } from '../../../kernel/chain/verdict.js';
import type { Model } from '../../../kernel/model/model.js';
import { ProofChecker } from '../../../kernel/proof/checker.js';
import type { ProofAccepted, ProofVerdict } from '../../../kernel/proof/verdict.js';
import { explainVerdict } from '../../../lower-bound/proof/explain-verdict.js';
import type { ReadProof } from '../../../lower-bound/proof/format/result.js';
import type { CheckResult } from '../../../present/chain/check-result.js';
import { repeat } from '../../../work.js';
import type { Context } from '../../context.js';
import { perform } from '../../perform.js';

/** The results that a proof can have. */
export type CheckedProof =
  | { readonly kind: 'accepted'; readonly file: string; readonly verdict: ProofAccepted }
  | Extract<CheckResult, { readonly kind: 'rejected' | 'incomplete' }>;

/** Checks a proof in a model, one case after the other; `file` is where the proof stands. */
export async function checkProof(
  context: Context,
  file: string,
  read: ReadProof,
  model: Model,
  claim?: Claim,
): Promise<CheckedProof> {
  const checker = new ProofChecker(read.proof, model, claim);
  const work = repeat(
    () => checker.advance(),
    () => checker.steps,
  );
  const verdict = await perform(context, { doing: 'checked', unit: 'steps' }, work);
  return resultOf(file, read, model, verdict);
}

function resultOf(
  file: string,
  read: ReadProof,
  model: Model,
  verdict: ProofVerdict,
): CheckedProof {
  if (verdict.kind === 'accepted') return { kind: 'accepted', file, verdict };
  const diagnostic = explainVerdict(read, model, verdict);
  return verdict.kind === 'too-long'
    ? { kind: 'incomplete', file, diagnostic }
    : { kind: 'rejected', file, diagnostic, model, rejected: undefined, links: 0 };
}
