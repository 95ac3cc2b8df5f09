import { type Answer, timed } from '../../report/answer.js';
import { verifyAnswer } from '../../report/chain/verify-answer.js';
import { optionNamed } from '../../support/input/command-aliases.js';
import { attemptEach, errorVerdict, isInputError } from '../check/inputs/input-errors.js';
import { listInputs } from '../check/inputs/list-inputs.js';
import { withUnchecked } from '../check/inputs/unchecked-files.js';
import { type CommandError, usageError } from '../framework/command-error.js';
import { commandLine } from '../framework/command-line.js';
import type { Context } from '../framework/host/context.js';
import { impliedProcesses } from '../model/model-of.js';
import { type VerifyOptions, verifyProof, wholeBoundRequest } from './verify-proof.js';

/**
 * The command `verify`, which is `check` with a finished proof as its goal.
 * @throws CommandError if there is no path, or the ranges are invalid
 */
export async function verifyProofs(
  context: Context,
  operands: readonly string[],
  options: VerifyOptions,
): Promise<Answer> {
  // Without a path, `check` may generate its chain, and a wrong one in a pipe would seem to pass.
  if (operands.length === 0) {
    throw nothingToVerify(context, options);
  }

  const request = wholeBoundRequest(options);
  const inputs = await listInputs(context, operands, { suggestsScenarios: false });
  const task = { doing: 'checked', unit: 'files' };
  const attempts = await attemptEach(context, task, inputs.paths, (path) =>
    timed(() => verifyProof(context, path, request, inputs.paths)),
  );

  const proofs = attempts.map((attempt) =>
    isInputError(attempt) ? errorVerdict(attempt) : attempt,
  );
  const answer = verifyAnswer(proofs, inputs.errors.map(errorVerdict), inputs);
  return withUnchecked(context, answer, inputs.skipped);
}

/** The hint repeats the user's options, since they state the question. */
function nothingToVerify({ argv, shell }: Context, options: VerifyOptions): CommandError {
  const commandIndex = argv.findIndex((word) => !word.startsWith('-'));
  const typed = argv.toSpliced(commandIndex, 1).map(optionNamed);
  const withFile = commandLine({ argv: ['verify', 'FILE', ...typed], shell });
  const generated = commandLine({ argv: ['check', ...missingSize(options), ...typed], shell });
  return usageError(
    'nothing to verify: pass a file, a folder, or - for standard input',
    `try "${withFile}", or "${generated}" for a generated chain`,
  );
}

/** Returns the options that `check` needs in addition to generate a chain. */
function missingSize({ processes, faulty }: VerifyOptions): readonly string[] {
  if (typeof faulty === 'object') {
    return [];
  }
  return [
    ...(processes === undefined ? ['-n', String(impliedProcesses(faulty ?? 1))] : []),
    ...(faulty === undefined ? ['-f', '1'] : []),
  ];
}
