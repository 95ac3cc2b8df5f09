import type { Claim } from '../../../kernel/chain/verdict.js';
import { readProof } from '../../../lower-bound/proof/format/read.js';
import type { CheckResult } from '../../../present/chain/check-result.js';
import type { Context } from '../../context.js';
import { checkProof, type ProofModelOptions, proofModel } from '../proof/check-proof.js';

/** Reads a proof and checks it in the model of the options, else in its own. */
export async function checkProofFile(
  context: Context,
  file: string,
  chunks: AsyncIterable<Uint8Array>,
  claim: Claim | undefined,
  options: ProofModelOptions,
): Promise<CheckResult> {
  const read = await readProof(chunks);
  if (read.kind === 'invalid')
    return { kind: 'invalid', expected: 'a proof', file, diagnostic: read.diagnostic };
  return checkProof(context, file, read, proofModel(read.model, options, file), claim);
}
