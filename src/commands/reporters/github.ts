import type { Finding, Report } from '../../report/answer.js';
import { visibleLines } from '../../text/escape.js';

/** Of each step GitHub shows so many errors, and so many notices. The rest is only in its log. */
const SHOWN = 10;

/** The findings as workflow commands of GitHub Actions, which shows them beside the line. */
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

/** The last annotation that is shown says how many there are. */
function moreAfter(finding: Finding, all: readonly Finding[], what: string): string {
  if (all.length <= SHOWN || all[SHOWN - 1] !== finding) return '';
  return message(`\nGitHub shows ${SHOWN} of ${all.length} ${what}. The log has them all.`);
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

/** Workflow commands define escapes for their text, and more of them for their properties. */
function message(text: string): string {
  return visibleLines(text).replaceAll('%', '%25').replaceAll('\n', '%0A');
}

function property(text: string): string {
  return message(text).replaceAll(':', '%3A').replaceAll(',', '%2C');
}
