import type { Answer } from '../../../report/answer.js';
import { renderDiagnostic } from '../../../report/diagnostic.js';
import { isIncomplete } from '../../../support/input/code-kinds.js';
import { withoutOthers } from '../../../support/input/diagnostic.js';
import type { CommandError } from '../command-error.js';
import { DIAGNOSTICS, reportFields } from '../declare/result.js';

/** The commands whose verdict always matches their exit code. Others call any error invalid. */
const JUDGES_PROOFS = ['check', 'verify', 'merge'];

/** An error as an answer. A figure or page that shows the error keeps its exit code and facts. */
export function failedAnswer(
  command: string,
  { diagnostic, source }: CommandError,
): Omit<Answer, 'drawable' | 'document'> {
  const outcome = isIncomplete(diagnostic.code) ? 'incomplete' : 'invalid';
  const answer: Answer = {
    outcome,
    stderr: ({ style }) => `${renderDiagnostic(diagnostic, source, style)}\n`,
    data: {
      verdict: JUDGES_PROOFS.includes(command) ? outcome : 'invalid',
      source,
      diagnostics: [withoutOthers(diagnostic)],
    },
    findings: [{ source: source ?? `sameview ${command}`, diagnostic }],
  };
  return { ...answer, facts: () => reportFields(...DIAGNOSTICS)(answer)! };
}
