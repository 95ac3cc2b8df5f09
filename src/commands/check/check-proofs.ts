import { type Answer, combineAnswers, listedAnswers } from '../../report/answer.js';
import { GENERATED } from '../../report/chain/check-answer.js';
import type { Context } from '../framework/host/context.js';
import { isFolder } from '../framework/host/files.js';
import { performEach } from '../framework/host/perform.js';
import type { OrByzantine } from '../model/model-of.js';
import { type FoundProof, findProof } from '../proof/find-proof.js';
import { withUnreadInputNote } from '../proof/standard-input.js';
import { type CheckedProofs, checkFound } from './checkers.js';
import { type CheckOptions, type CheckRequest, requestOf } from './request.js';
import type { Requirement } from './requirement.js';

/**
 * The command `check`, which the library calls too.
 * @param operands files, folders, `-` or chains. Without any, the chain is generated or piped in
 * @throws CommandError
 */
export async function checkProofs(
  context: Context,
  operands: readonly string[],
  options: CheckOptions,
): Promise<CheckedProofs> {
  const request = requestOf(options);
  const inputs = await listInputs(context, operands);

  const answers = await checkInputs(context, inputs.paths, request);

  return combinedAnswer(context, answers, inputs, request);
}

/** What the operands stand for. */
interface CheckInputs {
  /** The operands, with each folder replaced by the proofs in it. */
  readonly paths: readonly string[];
  readonly hasFolder: boolean;
}

/** @throws CommandError if a folder has no proofs */
export async function listInputs(
  context: Context,
  operands: readonly string[],
): Promise<CheckInputs> {
  const lists: (readonly string[])[] = [];
  let hasFolder = false;
  for (const operand of operands) {
    if (await isFolder(context.files, operand)) {
      const { proofsIn } = await import('./folder.js');
      lists.push(await proofsIn(context, operand));
      hasFolder = true;
    } else {
      lists.push([operand]);
    }
  }
  return { paths: lists.flat(), hasFolder };
}

async function checkInputs(
  context: Context,
  paths: readonly string[],
  request: CheckRequest,
): Promise<readonly CheckedProofs[]> {
  const { requirement, range } = request;
  if (requirement.isForMerge) {
    const { checkShard } = await import('./shard/check-shard.js');
    const answer = await checkShard(context, paths, request);
    return [{ ...answer, reports: [answer.data] }];
  }
  if (range?.omission) {
    await context.note(`note: ${range.omission}\n`);
  }

  const task = { doing: 'checked', unit: 'files' };
  return performEach(context, task, paths.length > 0 ? paths : [undefined], async (path) => {
    const proof = await findProof(context, 'check', path, requirement, paths);
    return checkProof(context, proof, request);
  });
}

/** Checks a proof for its one size, or for each size of a range. @throws CommandError */
export async function checkProof(
  context: Context,
  proof: FoundProof<OrByzantine<Requirement>>,
  request: CheckRequest,
): Promise<CheckedProofs> {
  if (request.range) {
    const { checkSizes } = await import('./check-sizes.js');
    return checkSizes(context, proof, request, request.range);
  }
  const answer = await checkFound(context, proof, request.settings);
  return { ...answer, reports: [answer.data] };
}

function combinedAnswer(
  context: Context,
  answers: readonly CheckedProofs[],
  { hasFolder }: CheckInputs,
  { range }: CheckRequest,
): CheckedProofs {
  const reports = answers.flatMap((answer) => answer.reports);
  const isGenerated = reports.some(({ file }) => file === GENERATED);

  // The user has not named the files in a folder, so even a single verdict must name its file.
  const combined: Answer = hasFolder ? listedAnswers(answers) : combineAnswers(answers);
  const answer = isGenerated ? withUnreadInputNote(combined, context) : combined;
  const verified = reports.every((report) => report.verified);
  return { ...answer, data: { ...answer.data, verified }, reports, omission: range?.omission };
}
