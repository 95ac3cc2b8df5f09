import type { Finding, Report } from '../../report/answer.js';
import { renderDiagnostic } from '../../report/diagnostic.js';
import { PLAIN } from '../../report/style.js';
import { type Notice, type Warning, warningsText } from '../../report/warning.js';
import { groupBy } from '../../support/collections/groups.js';
import { fixLines } from '../../support/input/fix.js';
import { escapeXml } from '../../support/text/escape.js';

/**
 * The findings as a JUnit test suite, with one test case each. A notice is a skipped test, and so
 * is a skipped file that contains a proof, because GitLab does not show a suite's output.
 */
export function junit(report: Report): string {
  const { command, findings, warnings = [], notices = [], skippedProofs = [], remark } = report;
  const failures = findings.filter((it) => 'diagnostic' in it).length;
  const skipped = notices.length + skippedProofs.length;
  const tests = [
    ...findings,
    ...notices.map((notice) => ({ source: notice.source, diagnostic: notice })),
    ...skippedProofs.map(({ source, message }) => ({ source, conclusion: message })),
  ];
  const counts = `tests="${tests.length}" failures="${failures}" errors="0"`;
  // Jenkins' schema allows `skipped` on a suite, but not on the root.
  const suiteCounts = skipped > 0 ? `${counts} skipped="${skipped}"` : counts;
  const names = testNames(tests);

  // Most viewers show only the output of a test case, so a warning goes there if it has one.
  const passed = new Set(findings.filter((it) => 'conclusion' in it).map((it) => it.source));
  const bySource = groupBy(warnings, (it) => (passed.has(it.source) ? it.source : undefined));
  const others = bySource.get(undefined) ?? [];
  const remarks = remark === undefined ? [] : [remark];
  const results = [
    ...findings.map((finding) => resultOf(finding, bySource.get(finding.source))),
    ...notices.map(noticeResult),
    ...skippedProofs.map(({ source, message }) => skippedResult(message, `${source}: ${message}`)),
  ];
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites name="sameview" ${counts}>`,
    `  <testsuite name="${command}" ${suiteCounts}>`,
    ...results.flatMap((result, i) => testCase(command, names[i]!, result)),
    ...(remarks.length + others.length > 0 ? [`    ${outputOf(remarks, others)}`] : []),
    '  </testsuite>',
    '</testsuites>',
    '',
  ].join('\n');
}

/**
 * GitLab keeps only the first of several tests with one name. So findings that share a name get
 * their error's code and position, and then a number if they still share it.
 */
function testNames(findings: readonly Finding[]): readonly string[] {
  const plainName = ({ source, name = source }: Finding): string => name;
  const namesakes = groupBy(findings, plainName);
  const taken = new Set<string>();
  return findings.map((finding) => {
    const plain = plainName(finding);
    const name = namesakes.get(plain)!.length > 1 ? plain + errorSuffix(finding) : plain;
    let unique = name;
    for (let copy = 2; taken.has(unique); copy++) unique = `${name} #${copy}`;
    taken.add(unique);
    return unique;
  });
}

function errorSuffix(finding: Finding): string {
  if ('conclusion' in finding) return '';
  const { code, at } = finding.diagnostic;
  return at ? `: ${code} at ${at.line}:${at.column}` : `: ${code}`;
}

function testCase(command: string, name: string, result: string): readonly string[] {
  return [
    `    <testcase classname="sameview.${command}" name="${escapeXml(name)}">`,
    `      ${result}`,
    '    </testcase>',
  ];
}

function outputOf(lines: readonly string[], warnings: readonly Warning[]): string {
  const all = [...lines, ...warningsText(warnings, PLAIN).split('\n').slice(0, -1)];
  return `<system-out>${all.map(escapeXml).join('\n')}</system-out>`;
}

function noticeResult(notice: Notice): string {
  return skippedResult(notice.message, renderDiagnostic(notice, notice.source, PLAIN));
}

function skippedResult(message: string, details: string): string {
  const body = details.split('\n').map(escapeXml).join('\n');
  return `<skipped message="${escapeXml(message)}">${body}</skipped>`;
}

function resultOf(finding: Finding, warnings: readonly Warning[] = []): string {
  if ('conclusion' in finding) return outputOf([finding.conclusion], warnings);
  const { diagnostic, source } = finding;
  // GitLab shows only the body, so that repeats the message.
  const { fix, ...error } = diagnostic;
  const lines = [...renderDiagnostic(error, source, PLAIN).split('\n'), ...fixLines(fix)];
  const attributes = `type="${diagnostic.code}" message="${escapeXml(diagnostic.message)}"`;
  return `<failure ${attributes}>${lines.map(escapeXml).join('\n')}</failure>`;
}
