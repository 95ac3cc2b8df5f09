import type { Finding, Report } from '../../report/answer.js';
import { renderDiagnostic } from '../../report/diagnostic.js';
import { PLAIN } from '../../report/style.js';
import { warningsText } from '../../report/warning.js';
import { jsonDocument } from '../../support/text/json.js';

/**
 * The findings as the `results.json` of a Gradescope autograder, with one test each. A finding
 * without points of its own is worth one. The format is specified at
 * https://gradescope-autograders.readthedocs.io/en/latest/specs/
 */
export function gradescope(report: Report): string {
  const { findings, total, warnings = [], notices = [], remark } = report;
  // A notice is no test, because that would count towards the score.
  const skipped = notices.map((notice) => `${renderDiagnostic(notice, notice.source, PLAIN)}\n`);
  const note = remark === undefined ? '' : `${remark}\n`;
  const output = warningsText(warnings, PLAIN) + skipped.join('') + note || undefined;

  // Gradescope reads the top-level output as HTML by default.
  const format = output && 'text';
  return jsonDocument({ score: total, output, output_format: format, tests: findings.map(testOf) });
}

function testOf(finding: Finding): object {
  const isPassed = 'conclusion' in finding;
  const { name, points, most, feedback } = finding.score?.() ?? {
    name: finding.name ?? finding.source,
    points: Number(isPassed),
    most: 1,
    feedback: isPassed ? finding.conclusion : finding.diagnostic.message,
  };
  const status = isPassed ? 'passed' : 'failed';
  return { name, score: points, max_score: most, status, output: feedback, output_format: 'text' };
}
