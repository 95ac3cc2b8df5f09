import { oneOf } from '../../framework/declare/option-spec.js';
import type { OptionUse } from '../../framework/declare/option-traits.js';

/** Listed apart from the reporters, so that those are loaded only if they are used. */
const NAMES = ['human', 'json', 'github', 'sarif', 'junit', 'gradescope'] as const;

/** `human` is the ordinary text output. */
export type Reporter = (typeof NAMES)[number];

export function isReporter(name: string): name is Reporter {
  return NAMES.some((it) => it === name);
}

export const REPORTER = {
  flags: '--reporter <reporter>',
  description: 'report format',
  group: 'output',
  common: ['check', 'verify', 'scenarios'],
  ...oneOf(NAMES),
  default: 'human',
  whyIgnored: ({ options, form }: OptionUse) =>
    options['reporter'] === 'human' && form.format === 'json' && options['json']
      ? 'with --json'
      : undefined,
} as const;
