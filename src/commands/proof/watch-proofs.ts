import { proofsToWatch } from '../check/inputs/folder-proofs.js';
import { usageError } from '../framework/command-error.js';
import type { Context } from '../framework/host/context.js';
import { assertNotInScenario, needsShell } from '../framework/host/host.js';

/**
 * `--watch` for `check` and `draw`: reruns the command whenever one of its files changes.
 * @param operands files and folders, and perhaps other arguments, such as names of executions
 * @throws CommandError if there is nothing to watch, or the host cannot watch
 */
export async function watchProofs(context: Context, operands: readonly string[]): Promise<never> {
  const { files, watch } = context;
  assertNotInScenario(context, '--watch');
  if (watch === undefined) {
    throw needsShell('--watch');
  }

  const hint = 'save the proof in a file, and name that file';
  const existing: string[] = [];
  for (const operand of operands) {
    const status = await files.status(operand).catch(() => undefined);
    if (operand === '-' || status?.kind === 'other') {
      throw usageError('--watch cannot read standard input or a pipe again', hint);
    }
    if (status) {
      existing.push(operand);
    }
  }
  if (existing.length === 0) {
    throw usageError('--watch needs an existing file', hint);
  }

  const selection = (): Promise<readonly string[]> => proofsToWatch(files, operands);
  return watch({ title: existing.join(', '), paths: existing, selection });
}
