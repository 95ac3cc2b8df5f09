import type { Command } from '@commander-js/extra-typings';
import { withLogOptions } from '../../options/log.js';

/** A subcommand that takes a run from a file, which may be a log with vector clocks. */
export function runCommand(recover: Command, name: string, isDefault = false) {
  return withLogOptions(
    recover
      .command(name, { isDefault })
      .argument('<file>', 'a run: text as in "p0: [] a! b? x", or JSON; - is standard input'),
  );
}
