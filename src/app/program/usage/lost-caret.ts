import { CommandError } from '../../../commands/framework/command-error.js';
import type { Context } from '../../../commands/framework/host/context.js';

/** A name without the ^ before its upper index: `alpha1`, `alpha_j1`, `alphan` or `beta{n-1}`. */
const WITHOUT_CARET = /(?:^|[\s,.=])(?:alpha|beta|[αβ])_?[\dijn{][\dijn{}+-]*(?=$|[\s,]|\.\.)/;
const MENTIONS_NAME = /alpha|beta|[αβ]/;

const HINT = 'cmd.exe removes a ^ outside quotes, so put each name in double quotes: "alpha^1"';

/**
 * Explains an error about a name such as `alpha1`, which is what cmd.exe makes of `alpha^1`. The ^
 * cannot be put back, because `alpha_110` may have been α_1^10 or α_11^0. PowerShell loses it too
 * if it starts sameview through a `.cmd` file.
 */
export function withCaretHint(
  error: Error,
  { argv, shell = 'posix' }: Pick<Context, 'argv' | 'shell'>,
): CommandError | undefined {
  if (!(error instanceof CommandError) || shell === 'posix') {
    return undefined;
  }

  const { diagnostic, source, text } = error;
  const hasLostCaret = argv.some((word) => !word.includes('^') && WITHOUT_CARET.test(word));
  if (!hasLostCaret || !MENTIONS_NAME.test(text ?? diagnostic.message)) {
    return undefined;
  }
  return new CommandError({ ...diagnostic, hint: HINT }, source, text);
}
