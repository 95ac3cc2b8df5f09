import { shellWord } from '../../support/text/shell.js';
import type { Context } from './host/context.js';

/** A command line as the user would type it. */
export function commandLine({ argv, shell }: Pick<Context, 'argv' | 'shell'>): string {
  return ['sameview', ...argv.map((word) => shellWord(word, shell))].join(' ');
}

/**
 * The user's command line with more options. A later option overrides an earlier one, and
 * `--problem` replaces the options that would contradict it.
 */
export function withExtraOptions(
  { argv, shell }: Pick<Context, 'argv' | 'shell'>,
  options: readonly string[],
): string {
  const isReplaced = (word = ''): boolean =>
    options.includes('--problem') && (word === '--validity' || word === '--problem');
  const kept = argv.filter(
    (word, i) => !isReplaced(word.split('=')[0]) && !isReplaced(argv[i - 1]),
  );
  const end = kept.includes('--') ? kept.indexOf('--') : kept.length;
  return commandLine({ argv: kept.toSpliced(end, 0, ...options), shell });
}
