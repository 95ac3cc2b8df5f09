import { checkProof } from '../check/check-proofs.js';
import type { CheckedProofs } from '../check/checkers.js';
import { CHECK_OPTIONS } from '../check/option-table.js';
import { type CheckRequest, requestOf } from '../check/request.js';
import type { ParsedOptions } from '../framework/declare/option-spec.js';
import type { Context } from '../framework/host/context.js';
import type { QuestionOptions } from '../model/question.js';
import { findProof } from '../proof/find-proof.js';
import { withDirectivesExplained } from './directives.js';
import type { VERIFY_OPTIONS } from './option-table.js';

export type VerifyOptions = ParsedOptions<typeof VERIFY_OPTIONS> & QuestionOptions;

/**
 * Verifies one proof, for the command and for the library.
 * @param path undefined only for a chain that a program has from `generate`, which is built again
 * @param operands all inputs of the command, so that chains in quotes get different names
 * @throws CommandError
 */
export async function verifyProof(
  context: Context,
  path: string | undefined,
  request: CheckRequest,
  operands: readonly string[] = [],
): Promise<CheckedProofs> {
  const proof = await findProof(context, 'check', path, request.goal, operands);
  const checked = await checkProof(context, proof, request);
  const answer = proof.file ? await withDirectivesExplained(context, proof.file, checked) : checked;
  return { ...answer, reports: checked.reports, judgements: checked.judgements };
}

/** Returns the request of `check` that requires the whole bound. @throws CommandError */
export function wholeBoundRequest(options: VerifyOptions): CheckRequest {
  const checkpoint = CHECK_OPTIONS.checkpoint.default;
  const request = requestOf({ ...options, checkpoint, claim: 'bound' });
  return { ...request, goal: { ...request.goal, asksFor: 'finished-proof' } };
}
