import { shellWord } from '../../text/shell.js';
import type { Context } from './context.js';

/** A command line as the user would type it. */
export function commandLine({ argv, shell }: Pick<Context, 'argv' | 'shell'>): string {
  return ['sameview', ...argv.map((word) => shellWord(word, shell))].join(' ');
}

/** The user's command line with more options. A later option overrides an earlier one. */
export function withExtraOptions(
  { argv, shell }: Pick<Context, 'argv' | 'shell'>,
  options: readonly string[],
): string {
  const end = argv.includes('--') ? argv.indexOf('--') : argv.length;
  return commandLine({ argv: argv.toSpliced(end, 0, ...options), shell });
}
