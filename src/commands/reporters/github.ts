import { errorWithSize, type Finding, type Report } from '../../report/answer.js';
import type { Diagnostic } from '../../support/input/diagnostic.js';
import { messageWithAdvice } from '../../support/input/fix.js';
import { visibleLines } from '../../support/text/escape.js';

/** GitHub shows this many annotations of each level per step. The rest are only logged. */
const MAX_ANNOTATIONS = 10;

/** The findings as GitHub Actions workflow commands, which annotate the source lines. */
export function github({ findings, warnings = [], notices = [], remark }: Report): string {
  const errors = findings.filter((it) => 'diagnostic' in it);
  // What was skipped comes first, so that GitHub does not drop it in favour of the successes.
  const remarks = remark === undefined ? [] : [{ message: remark }];
  const allNotices = [...remarks, ...notices, ...findings.filter((it) => 'conclusion' in it)];
  const lines = [
    ...remarks.map(({ message }) => `::notice::${escapeMessage(message)}`),
    ...notices.map(
      (it) => problem('notice', it.source, it) + overflowNote(it, allNotices, 'notices'),
    ),
    ...findings.map(
      (it) =>
        annotation(it) +
        overflowNote(it, errors, 'errors') +
        overflowNote(it, allNotices, 'notices'),
    ),
    ...warnings.map(
      (it) => problem('warning', it.source, it) + overflowNote(it, warnings, 'warnings'),
    ),
  ];
  return lines.map((line) => `${line}\n`).join('');
}

/** The last visible annotation gives the total. */
function overflowNote(finding: object, all: readonly object[], what: string): string {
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
  return problem('error', finding.source, errorWithSize(finding));
}

function problem(
  level: 'error' | 'warning' | 'notice',
  source: string,
  { code, at, ...advice }: Diagnostic,
): string {
  const file = `file=${escapeProperty(source)}`;
  const place = at === undefined ? '' : `,line=${at.line},col=${at.column}`;
  const words = messageWithAdvice(advice);
  return `::${level} ${file}${place},title=${escapeProperty(code)}::${escapeMessage(words)}`;
}

/** Workflow commands need escapes in their text, and additional ones in their properties. */
function escapeMessage(text: string): string {
  return visibleLines(text).replaceAll('%', '%25').replaceAll('\n', '%0A');
}

function escapeProperty(text: string): string {
  return escapeMessage(text).replaceAll(':', '%3A').replaceAll(',', '%2C');
}
