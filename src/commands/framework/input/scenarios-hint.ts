import { CommandError } from '../command-error.js';
import type { Context } from '../host/context.js';
import { exists, UnreadableError } from '../host/files.js';

const SCENARIOS_FOLDER = /^(\.[/\\])?scenarios[/\\]?$/;

/**
 * The bundled scenarios are in a folder of the package, and not in the user's own. Returns the
 * error with a hint if the user may have meant them, and otherwise undefined.
 */
export async function withScenariosHint(
  error: Error,
  { files, recordScenario }: Context,
): Promise<CommandError | undefined> {
  if (!(error instanceof UnreadableError) || !SCENARIOS_FOLDER.test(error.path)) {
    return undefined;
  }
  const canRunScenarios = recordScenario !== undefined;
  if (!canRunScenarios || (await exists(files, error.path))) {
    return undefined;
  }

  const hint = 'to check the scenarios that come with sameview, run: sameview scenarios';
  return new CommandError({ ...error.diagnostic, hint }, error.source);
}
