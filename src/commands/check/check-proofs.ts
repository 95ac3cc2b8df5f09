import { type Answer, combineAnswers, listedAnswers, timed } from '../../report/answer.js';
import { GENERATED } from '../../report/chain/check-answer.js';
import type { Context } from '../framework/host/context.js';
import { findProof } from '../proof/find-proof.js';
import { assertNoWaitingInput, withUnreadInputNote } from '../proof/standard-input.js';
import {
  type CheckedProof,
  type CheckedProofs,
  checkOneSize,
  type ProofToCheck,
} from './checkers.js';
import {
  attemptEach,
  distinctErrors,
  type InputError,
  isInputError,
  withErrors,
} from './inputs/input-errors.js';
import { listInputs, type ProofInputs } from './inputs/list-inputs.js';
import { withUnchecked } from './inputs/unchecked-files.js';
import { type CheckOptions, type CheckRequest, requestOf } from './request.js';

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
  const inputs = await listInputs(context, operands, { suggestsScenarios: true });
  return checkInputs(context, inputs, request);
}

/**
 * Checks each input, and combines the verdicts with the errors of those that have none.
 * @throws CommandError if there is nothing to report but one error
 */
export async function checkInputs(
  context: Context,
  inputs: ProofInputs,
  request: CheckRequest,
): Promise<CheckedProofs> {
  const attempts = await checkEach(context, inputs, request);
  const answers = attempts.filter((attempt): attempt is CheckedProofs => !isInputError(attempt));
  const allErrors = [...inputs.errors, ...attempts.filter(isInputError)];
  const errors = distinctErrors(allErrors, { hasVerdicts: answers.length > 0 });
  const { skipped } = inputs;

  const [firstError] = errors;
  if (firstError && answers.length + errors.length + skipped.length === 1) {
    throw firstError.error;
  }
  const isGenerated = answers.some(({ reports }) => reports[0]?.file === GENERATED);
  if (isGenerated && request.goal.strategy === undefined) {
    // A program may have been slow to write, so its socket is looked at once more.
    await assertNoWaitingInput(context);
  }

  const verdicts = combinedAnswer(answers, inputs);
  const combined = isGenerated ? withUnreadInputNote(verdicts, context) : verdicts;
  return withUnchecked(context, withInputNotes(withErrors(combined, errors), inputs), skipped);
}

/** Adds these notes last, because a folder's verdicts would push them off the screen. */
function withInputNotes(answer: CheckedProofs, { advice }: ProofInputs): CheckedProofs {
  if (advice.length === 0) {
    return answer;
  }
  const notes = advice.map((text) => `note: ${text}\n`).join('');
  return { ...answer, stderr: (screen) => `${answer.stderr?.(screen) ?? ''}${notes}` };
}

async function checkEach(
  context: Context,
  { paths, errors, isGiven }: ProofInputs,
  request: CheckRequest,
): Promise<readonly (CheckedProofs | InputError)[]> {
  const { goal } = request;
  if (goal.isForMerge) {
    // A saved result must be about everything that the user has named.
    if (errors.length > 0) {
      return [];
    }
    const { checkShard } = await import('./shard/check-shard.js');
    const answer = await checkShard(context, paths, request);
    return [{ ...answer, reports: [answer.data], judgements: [answer.judgement] }];
  }

  const check = (path: string | undefined): Promise<CheckedProofs> =>
    timed(async () => {
      const proof = await findProof(context, 'check', path, goal, paths);
      return checkProof(context, proof, request);
    });
  const task = { doing: 'checked', unit: 'files' };
  return isGiven ? attemptEach(context, task, paths, check) : [await check(undefined)];
}

/** Checks a proof for its one size, or for each size of a range. @throws CommandError */
export async function checkProof(
  context: Context,
  proof: ProofToCheck,
  request: CheckRequest,
): Promise<CheckedProof> {
  if (request.range) {
    const { checkSizes } = await import('./check-sizes.js');
    return checkSizes(context, proof, request, request.range);
  }
  const answer = await checkOneSize(context, proof, request.settings);
  return {
    ...answer,
    reports: [answer.data],
    judgements: [answer.judgement],
    adviceBySize: answer.advice ? [answer.advice] : [],
  };
}

function combinedAnswer(
  answers: readonly CheckedProofs[],
  { namesFiles }: ProofInputs,
): CheckedProofs {
  const reports = answers.flatMap((answer) => answer.reports);
  const judgements = answers.flatMap((answer) => answer.judgements);

  const answer: Answer = namesFiles ? listedAnswers(answers) : combineAnswers(answers);
  const verified = reports.every((report) => report.verified);
  return {
    ...answer,
    data: { ...answer.data, verified },
    reports,
    judgements,
  };
}
