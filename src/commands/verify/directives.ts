import type { Answer } from '../../report/answer.js';
import { readProofComments } from '../../scenario/format/proof-comments.js';
import type { Diagnostic } from '../../support/input/diagnostic.js';
import { visible } from '../../support/text/escape.js';
import type { Context } from '../framework/host/context.js';
import type { InputFile } from '../framework/input/input.js';

/**
 * Tells the author of a scenario's comments that `verify` ignores them. A file with `# options`
 * gets a note, and one with `# expect` gets a hint if it has failed.
 */
export async function withDirectivesExplained(
  context: Context,
  { name, quoted, input }: InputFile,
  answer: Answer,
): Promise<Answer> {
  const { directives } = await readProofComments(input.isJson ? [] : [input.head]);

  const options = directives.find(({ key }) => key === 'options');
  if (options) {
    const note = 'verify ignores "# options"; pass them on the command line';
    await context.note(`${visible(name)}:${options.line}:1: note: ${note}\n`);
  }

  if (answer.outcome === 'holds' || !directives.some(({ key }) => key === 'expect')) {
    return answer;
  }
  const hint = `verify ignores "# expect"; to replay it, run: sameview scenarios ${quoted}`;
  const withHint = (diagnostic: Diagnostic): Diagnostic => ({
    ...diagnostic,
    hint: diagnostic.hint ? `${diagnostic.hint}; ${hint}` : hint,
  });
  return {
    ...answer,
    text: (screen) => `${answer.text?.(screen)}  ${screen.style.hint('hint:')} ${visible(hint)}\n`,
    findings: (answer.findings ?? []).map((finding) =>
      'diagnostic' in finding ? { ...finding, diagnostic: withHint(finding.diagnostic) } : finding,
    ),
  };
}
