import type { OptionSpec } from '../../framework/declare/option-spec.js';

/** For `check` and `draw`. It is not in their tables, because the library has no such setting. */
export const WATCH = {
  flags: '--watch',
  description: 'rerun whenever a file changes',
  group: 'input',
} as const satisfies OptionSpec;
