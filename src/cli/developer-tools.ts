import type { DeveloperTools } from '../answers/commands/algorithm/developer-tools.js';
import type { CommandHost } from '../answers/host.js';
import { rightsIn } from '../scenario/rights.js';
import type { Io } from './io.js';

/** A scenario gets none: both wait for a person, and one of them opens a port. */
export function developerTools(
  io: Io,
  argv: readonly string[],
  hostFor: (io: Io) => Promise<CommandHost>,
): DeveloperTools | undefined {
  if (rightsIn(io.env)) return undefined;
  return {
    watch: async (reference) => (await import('./watch.js')).watch(io, argv, hostFor, reference),
    inspect: async (...given) => (await import('./inspect.js')).inspect(io, ...given),
  };
}
