import type { Answer } from '../../report/answer.js';
import { verifyAnswer } from '../../report/chain/verify-answer.js';
import { renderDiagnostic } from '../../report/diagnostic.js';
import { checkProof } from '../check/check-proofs.js';
import { CHECK_OPTIONS } from '../check/option-table.js';
import { type CheckRequest, requestOf } from '../check/request.js';
import { CommandError, usageError } from '../framework/command-error.js';
import type { ParsedOptions } from '../framework/declare/option-spec.js';
import type { Context } from '../framework/host/context.js';
import { isFolder } from '../framework/host/files.js';
import { performEach } from '../framework/host/perform.js';
import { sourceName } from '../framework/input/input.js';
import { failedAnswer } from '../framework/output/failed-answer.js';
import type { QuestionOptions } from '../model/question.js';
import { findProof } from '../proof/find-proof.js';
import { withDirectivesExplained } from './directives.js';
import { proofsBelow } from './folder.js';
import type { VERIFY_OPTIONS } from './option-table.js';

type VerifyOptions = ParsedOptions<typeof VERIFY_OPTIONS> & QuestionOptions;

/**
 * The command `verify`, which is `check` with the whole bound as its requirement.
 * @throws CommandError if there is no path, or the ranges are invalid
 */
export async function verifyProofs(
  context: Context,
  operands: readonly string[],
  options: VerifyOptions,
): Promise<Answer> {
  // Without a path, `check` may generate its chain, and a wrong one in a pipe would seem to pass.
  if (operands.length === 0) {
    throw usageError(
      'nothing to verify: pass a file, a folder, or - for standard input',
      'try "sameview verify FILE", or "sameview check -n 3 -f 1" for a generated chain',
    );
  }

  const request = wholeBoundRequest(options);
  const omission = request.range?.omission;
  if (omission) {
    await context.note(`note: ${omission}\n`);
  }

  const lists: (readonly string[])[] = [];
  const folders: Answer[] = [];
  let namesFiles = operands.length > 1;
  for (const operand of operands) {
    const listed = (await isFolder(context.files, operand))
      ? await proofsBelow(context, operand)
      : undefined;
    lists.push(listed?.proofs ?? [operand]);
    for (const { folder, error } of listed?.errors ?? []) {
      folders.push(errorAnswer(folder, error));
    }
    namesFiles ||= listed !== undefined;
  }

  const task = { doing: 'checked', unit: 'files' };
  const proofs = await performEach(context, task, lists.flat(), (path) =>
    verifyProof(context, path, request),
  );
  return { ...verifyAnswer(proofs, folders, { namesFiles }), omission };
}

function wholeBoundRequest(options: VerifyOptions): CheckRequest {
  const checkpoint = CHECK_OPTIONS.checkpoint.default;
  const request = requestOf({ ...options, checkpoint, claim: 'bound' });
  return { ...request, requirement: { ...request.requirement, isWholeBound: true } };
}

/** An error in one file, such as a missing one, does not keep the others from being reported. */
async function verifyProof(context: Context, path: string, request: CheckRequest): Promise<Answer> {
  try {
    const proof = await findProof(context, 'check', path, request.requirement);
    const answer = await checkProof(context, proof, request);
    return proof.file ? await withDirectivesExplained(context, proof.file, answer) : answer;
  } catch (error) {
    if (error instanceof CommandError) {
      return errorAnswer(sourceName(path), error);
    }
    throw error;
  }
}

/** Returns the answer for a file or folder that could not be checked at all. */
function errorAnswer(file: string, error: CommandError): Answer {
  const { diagnostic } = error;
  const { outcome } = failedAnswer('verify', error);
  return {
    outcome,
    text: ({ style }) => `${renderDiagnostic(diagnostic, file, style)}\n`,
    data: { verdict: outcome, verified: false, file, diagnostics: [diagnostic] },
    findings: [{ source: file, diagnostic }],
  };
}
