import { commandLine } from '../../../commands/framework/command-line.js';
import type { Context } from '../../../commands/framework/host/context.js';
import { isBundled } from './synonyms.js';

export interface UsageContext extends Context {
  /** Returns a command line's arguments without running it, or undefined if it is invalid. */
  readonly dryRun: (argv: readonly string[]) => Promise<readonly string[] | undefined>;
}

/**
 * A hint with the first guess that is a valid command line. If there is none, the hint names only
 * the words that the best guess would add.
 * @param value the word after a mistyped option, which may have been meant as its value
 */
export async function didYouMean(
  guesses: readonly (readonly string[] | undefined)[],
  context: UsageContext,
  value?: string,
): Promise<string | undefined> {
  const lines = guesses.filter((it) => it !== undefined);
  for (const argv of lines) {
    const operands = await context.dryRun(argv);
    if (operands === undefined) continue;
    if (value !== undefined && operands.includes(value) && !(await isOperand(value, context)))
      continue;
    return `did you mean "${commandLine({ argv, shell: context.shell })}"?`;
  }
  const typed = context.argv.flatMap((it) => [it, it.replace(/^[^=]*=/, '')]);
  const added = lines[0]?.filter((it) => !typed.includes(it)).join(' ');
  return added ? `did you mean ${added}?` : undefined;
}

/** The parser accepts any argument, but commands read files, executions or algorithms. */
async function isOperand(word: string, { files }: Context): Promise<boolean> {
  if (/^-$|^[01]{2,}( |$)|\.[a-z]+$/.test(word) || isBundled(word)) return true;
  return (await files.status(word).catch(() => undefined)) !== undefined;
}
