import type { Finding, Report } from '../../report/answer.js';
import { visibleLines } from '../../text/escape.js';

/** GitHub shows this many errors and this many notices per step. The rest are only logged. */
const SHOWN = 10;

/** The findings as GitHub Actions workflow commands, which annotate the source lines. */
export function github({ findings }: Report): string {
  const errors = findings.filter((it) => 'diagnostic' in it);
  const notices = findings.filter((it) => 'conclusion' in it);
  return findings
    .map(
      (it) => annotation(it) + moreAfter(it, errors, 'errors') + moreAfter(it, notices, 'notices'),
    )
    .map((line) => `${line}\n`)
    .join('');
}

/** The last visible annotation gives the total. */
function moreAfter(finding: Finding, all: readonly Finding[], what: string): string {
  if (all.length <= SHOWN || all[SHOWN - 1] !== finding) return '';
  return message(`\nGitHub shows ${SHOWN} of ${all.length} ${what}. See the log for the rest.`);
}

function annotation(finding: Finding): string {
  const file = `file=${property(finding.source)}`;
  if ('conclusion' in finding) {
    const { conclusion, verdict = 'accepted' } = finding;
    return `::notice ${file},title=${property(verdict)}::${message(conclusion)}`;
  }
  const { code, at, message: text, hint } = finding.diagnostic;
  const place = at === undefined ? '' : `,line=${at.line},col=${at.column}`;
  const words = hint === undefined ? text : `${text} (${hint})`;
  return `::error ${file}${place},title=${property(code)}::${message(words)}`;
}

/** Workflow commands need escapes in their text, and additional ones in their properties. */
function message(text: string): string {
  return visibleLines(text).replaceAll('%', '%25').replaceAll('\n', '%0A');
}

function property(text: string): string {
  return message(text).replaceAll(':', '%3A').replaceAll(',', '%2C');
}
