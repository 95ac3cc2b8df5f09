import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { pathsOf } from '../../../commands/framework/declare/option.js';
import type { Context } from '../../../commands/framework/host/context.js';
import { exists, type Files } from '../../../commands/framework/host/files.js';
import { unusedName } from '../../../commands/framework/output/unused-name.js';

/* No hint may suggest a command that overwrites a file which the user did not name as an output. */

/** Whether a parsed guess would write to an existing file that the user's own options do not. */
export async function overwritesOther(
  guess: CommandUnknownOpts,
  { argv, files }: Pick<Context, 'argv' | 'files'>,
): Promise<boolean> {
  for (const { kind, name, value } of pathsOf(guess)) {
    const option = guess.options.find((it) => it.long === name);
    const isOwn = [option?.long, option?.short].some(
      (flag) =>
        flag &&
        argv.some(
          (word, i) =>
            (word === flag && argv[i + 1] === value) ||
            [`${flag}=${value}`, flag + value].includes(word),
        ),
    );
    if (kind === 'output' && !isOwn && (await exists(files, value))) return true;
  }
  return false;
}

/** One of sameview's own example commands, with a new name for each output that exists. */
export async function withUnusedOutputs(files: Files, line: string): Promise<string> {
  const parts = line.split(/(?<= (?:-o|--feedback|--split|--result) )(\w[\w./-]*\w)/);
  return (await Promise.all(parts.map((it, i) => (i % 2 ? unusedName(files, it) : it)))).join('');
}
