import type { Finding, Report } from '../../report/answer.js';
import { visibleLines } from '../../support/text/escape.js';

/** GitHub shows this many errors and this many notices per step. The rest are only logged. */
const MAX_ANNOTATIONS = 10;

/** The findings as GitHub Actions workflow commands, which annotate the source lines. */
export function github({ findings }: Report): string {
  const errors = findings.filter((it) => 'diagnostic' in it);
  const notices = findings.filter((it) => 'conclusion' in it);
  return findings
    .map(
      (it) =>
        annotation(it) + overflowNote(it, errors, 'errors') + overflowNote(it, notices, 'notices'),
    )
    .map((line) => `${line}\n`)
    .join('');
}

/** The last visible annotation gives the total. */
function overflowNote(finding: Finding, all: readonly Finding[], what: string): string {
  if (all.length <= MAX_ANNOTATIONS || all[MAX_ANNOTATIONS - 1] !== finding) return '';
  return escapeMessage(
    `\nGitHub shows ${MAX_ANNOTATIONS} of ${all.length} ${what}. See the log for the rest.`,
  );
}

function annotation(finding: Finding): string {
  const file = `file=${escapeProperty(finding.source)}`;
  if ('conclusion' in finding) {
    const { conclusion, verdict = 'accepted' } = finding;
    return `::notice ${file},title=${escapeProperty(verdict)}::${escapeMessage(conclusion)}`;
  }
  const { code, at, message: text, hint } = finding.diagnostic;
  const place = at === undefined ? '' : `,line=${at.line},col=${at.column}`;
  const words = hint === undefined ? text : `${text} (${hint})`;
  return `::error ${file}${place},title=${escapeProperty(code)}::${escapeMessage(words)}`;
}

/** Workflow commands need escapes in their text, and additional ones in their properties. */
function escapeMessage(text: string): string {
  return visibleLines(text).replaceAll('%', '%25').replaceAll('\n', '%0A');
}

function escapeProperty(text: string): string {
  return escapeMessage(text).replaceAll(':', '%3A').replaceAll(',', '%2C');
}
