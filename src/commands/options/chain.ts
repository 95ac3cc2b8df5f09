import type { Command, OptionValues } from '@commander-js/extra-typings';
import { option } from '../framework/declare/option.js';
import { ALWAYS_WHOLE } from '../framework/declare/subjects.js';
import { parseBigInt } from './number.js';

/** Which executions of a chain to write, and whether to include their names. */
export interface ExecutionOptions {
  readonly from?: bigint | undefined;
  readonly count?: bigint | undefined;
  readonly names?: boolean | undefined;
}

/** Adds the options that choose some executions of a chain, and whether they have names. */
export function withExecutions<A extends unknown[], O extends OptionValues, G extends OptionValues>(
  command: Command<A, O, G>,
) {
  return command
    .addOption(
      option('--from <index>', 'start at this execution (0 is the first)', {
        group: 'chain',
        notFor: ALWAYS_WHOLE,
      }).argParser(parseBigInt),
    )
    .addOption(
      option('--count <executions>', 'number of executions to write (default: all)', {
        group: 'chain',
        notFor: ALWAYS_WHOLE,
      }).argParser(parseBigInt),
    )
    .addOption(
      option('--names', 'name every execution (default, except for ndjson)', {
        group: 'chain',
        notFor: ['simplices', 'windows'],
      }),
    )
    .addOption(option('--no-names', 'omit execution names', { group: 'chain' }));
}
