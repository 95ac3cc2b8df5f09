import { shellWord } from '../../support/text/shell.js';
import type { Context } from './host/context.js';

/** A command line as the user would type it. */
export function commandLine({ argv, shell }: Pick<Context, 'argv' | 'shell'>): string {
  return ['sameview', ...argv.map((word) => shellWord(word, shell))].join(' ');
}

/** The user's command line with more options. `--problem` also replaces `--validity`. */
export function withExtraOptions(
  { argv, shell }: Pick<Context, 'argv' | 'shell'>,
  options: readonly string[],
): string {
  const kept = options.includes('--problem') ? withoutOption(argv, '--validity') : argv;
  return commandLine({ argv: withNewOptions(kept, options), shell });
}

/** The options that have several names. */
const SPELLINGS: readonly (readonly string[])[] = [
  ['-n', '--processes', '--n'],
  ['-f', '--faulty', '--f'],
  ['-r', '--rounds'],
  ['-o', '--output'],
];

/** Adds options to a command. One with a value replaces any earlier value, unless it collects. */
export function withNewOptions(words: readonly string[], options: readonly string[]): string[] {
  const hasValue = (index: number): boolean => !(options[index + 1] ?? '-').startsWith('-');
  const replaced = options.filter(
    (word, index) => word.startsWith('-') && word !== '--property' && hasValue(index),
  );
  const kept = replaced.reduce(withoutOption, words);
  return kept.toSpliced(endOfOptions(kept), 0, ...options);
}

/** Removes an option and its value, in the forms `-n 3`, `-n3` and `--processes=3`. */
export function withoutOption(words: readonly string[], flag: string): readonly string[] {
  const flags = SPELLINGS.find((names) => names.includes(flag)) ?? [flag];
  const end = endOfOptions(words);
  const isPart = (word: string, index: number): boolean =>
    flags.some(
      (name) =>
        word === name ||
        words[index - 1] === name ||
        word.startsWith(name.startsWith('--') ? `${name}=` : name),
    );
  return words.filter((word, index) => index >= end || !isPart(word, index));
}

function endOfOptions(words: readonly string[]): number {
  return words.includes('--') ? words.indexOf('--') : words.length;
}
