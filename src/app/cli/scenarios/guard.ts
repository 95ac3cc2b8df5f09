import { CommandError } from '../../../commands/framework/command-error.js';
import { isWithin, realPathOf } from '../../../scenario/location.js';
import { permissionsIn } from '../../../scenario/permissions.js';
import { diagnosticOf } from '../../../support/input/diagnostic.js';
import type { Io } from '../io.js';

const TRUST_HINT = 'add --trust if you trust the author of the scenario';

/** @throws CommandError if a scenario runs this command, and is not trusted to run user code */
export function assertMayRun({ env }: Pick<Io, 'env'>, program: string): void {
  if (permissionsIn(env)?.isTrusted === false) {
    throw forbidden(`this scenario runs the program ${program}`, TRUST_HINT);
  }
}

/** @throws CommandError if a scenario runs this command, and may not write there */
export async function assertMayWrite({ env }: Pick<Io, 'env'>, path: string): Promise<void> {
  const permissions = permissionsIn(env);
  if (permissions === undefined) {
    return;
  }
  if (!permissions.isTrusted) {
    throw forbidden(`this scenario writes the file ${path}`, TRUST_HINT);
  }
  if (!isWithin(realPathOf(permissions.folder), realPathOf(path))) {
    throw forbidden(
      `${path} is outside the scenario's folder`,
      'write the file inside that folder',
    );
  }
}

/** @throws CommandError if a scenario replays or records scenarios, which could recurse forever */
export function assertNotNested({ env }: Pick<Io, 'env'>): void {
  if (permissionsIn(env) !== undefined) {
    throw forbidden('a scenario cannot replay scenarios');
  }
}

function forbidden(message: string, hint?: string): CommandError {
  return new CommandError(diagnosticOf('scenario.forbidden', undefined, message, hint));
}
