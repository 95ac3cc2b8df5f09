import type { OptionTable, ParsedOptions } from '../framework/declare/option-spec.js';
import { ALWAYS_WHOLE } from '../framework/declare/subjects.js';
import { parseBigInt } from './number.js';

/** Which executions of a chain to write, and whether to include their names. */
export type ExecutionOptions = ParsedOptions<typeof EXCERPT_OPTIONS>;

/** The options that choose some executions of a chain, and whether they have names. */
export const EXCERPT_OPTIONS = {
  from: {
    flags: '--from <index>',
    description: 'start at this execution (0 is the first)',
    group: 'chain',
    notFor: ALWAYS_WHOLE,
    parse: parseBigInt,
  },
  count: {
    flags: '--count <executions>',
    description: 'number of executions to write (default: all)',
    group: 'chain',
    notFor: ALWAYS_WHOLE,
    parse: parseBigInt,
  },
  names: {
    flags: '--names',
    description: 'name every execution (default, except for ndjson)',
    group: 'chain',
    notFor: ['simplices', 'windows'],
  },
  noNames: {
    flags: '--no-names',
    description: 'omit execution names',
    group: 'chain',
    field: 'names',
  },
} as const satisfies OptionTable;
