import type { Finding, Report } from '../../report/answer.js';
import { renderDiagnostic } from '../../report/diagnostic.js';
import { PLAIN } from '../../report/style.js';
import { type Warning, warningsText } from '../../report/warning.js';
import { groupBy } from '../../support/collections/groups.js';
import { itemAt } from '../../support/collections/item-at.js';
import { fixLines } from '../../support/input/fix.js';
import { escapeXml } from '../../support/text/escape.js';

/** One `testcase` element. */
interface TestCase {
  readonly name: string;
  readonly seconds: number;
  /** Its `failure`, `skipped` or `system-out` element. */
  readonly result: string;
}

/**
 * The findings as a JUnit test suite. A CI system follows a test from run to run by its name, so a
 * test is whatever was checked, however many errors that has. A notice is a skipped test, and so
 * is a skipped file that contains a proof, because GitLab does not show a suite's output.
 */
export function junit(report: Report): string {
  const { command, findings, warnings = [], remark, seconds = 0 } = report;
  const findingsByTest = groupBy(findings, ({ source, name = source }) => name);

  // Most viewers show only the output of a test case, so a warning goes there if it has one.
  const passedTests = [...findingsByTest.values()].filter((group) => !group.some(isError));
  const passedSources = new Set(passedTests.flat().map(({ source }) => source));
  const warningsBySource = groupBy(warnings, ({ source }) =>
    passedSources.has(source) ? source : undefined,
  );
  const otherWarnings = warningsBySource.get(undefined) ?? [];
  const remarks = remark === undefined ? [] : [remark];
  const hasOutput = remarks.length + otherWarnings.length > 0;

  const checked = Array.from(findingsByTest, ([name, group]): TestCase => {
    const { source, seconds: measured } = itemAt(group, 0);
    return {
      name,
      seconds: measured ?? (findingsByTest.size === 1 ? seconds : 0),
      result: resultOf(group, warningsBySource.get(source)),
    };
  });
  const skipped = skippedTests(report, findingsByTest.keys());
  const tests = [...checked, ...skipped];

  const failures = checked.length - passedTests.length;
  const totals = `tests="${tests.length}" failures="${failures}" errors="0" ${timeOf(seconds)}`;
  // Jenkins' schema allows `skipped` on a suite, but not on the root.
  const suiteTotals = skipped.length > 0 ? `${totals} skipped="${skipped.length}"` : totals;
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites name="sameview" ${totals}>`,
    `  <testsuite name="${command}" ${suiteTotals}>`,
    ...tests.flatMap((test) => testCaseLines(command, test)),
    ...(hasOutput ? [`    ${outputOf(remarks, otherWarnings)}`] : []),
    '  </testsuite>',
    '</testsuites>',
    '',
  ].join('\n');
}

type ErrorFinding = Extract<Finding, { readonly diagnostic: unknown }>;

function isError(finding: Finding): finding is ErrorFinding {
  return 'diagnostic' in finding;
}

/** GitLab keeps only the first of several tests with one name, so a later one gets a number. */
function skippedTests(
  { notices = [], skippedProofs = [] }: Report,
  checkedNames: Iterable<string>,
): readonly TestCase[] {
  const takenNames = new Set(checkedNames);
  const skippedTest = (source: string, message: string, details: string): TestCase => {
    let name = source;
    for (let copy = 2; takenNames.has(name); copy++) {
      name = `${source} #${copy}`;
    }
    takenNames.add(name);

    const result = `<skipped message="${escapeXml(message)}">${escapeLines(details)}</skipped>`;
    return { name, seconds: 0, result };
  };

  return [
    ...notices.map((notice) =>
      skippedTest(notice.source, notice.message, renderDiagnostic(notice, notice.source, PLAIN)),
    ),
    ...skippedProofs.map(({ source, message }) =>
      skippedTest(source, message, `${source}: ${message}`),
    ),
  ];
}

function testCaseLines(command: string, { name, seconds, result }: TestCase): readonly string[] {
  return [
    `    <testcase classname="sameview.${command}" name="${escapeXml(name)}" ${timeOf(seconds)}>`,
    `      ${result}`,
    '    </testcase>',
  ];
}

function timeOf(seconds: number): string {
  return `time="${seconds.toFixed(3)}"`;
}

/** A test has one failure, which has the attributes of its first error and lists all of them. */
function resultOf(findings: readonly Finding[], warnings: readonly Warning[] = []): string {
  const errors = findings.filter(isError);
  const [first] = errors;
  if (first === undefined) {
    const conclusions = findings.flatMap((finding) => (isError(finding) ? [] : finding.conclusion));
    return outputOf(conclusions, warnings);
  }

  // GitLab shows only the body, so that repeats the message.
  const lines = errors.flatMap(({ source, diagnostic: { fix, others = [], ...error } }) => [
    ...renderDiagnostic(error, source, PLAIN).split('\n'),
    ...fixLines(fix),
    ...others.map(({ hint: _, ...other }) => renderDiagnostic(other, source, PLAIN)),
  ]);
  const { code, message } = first.diagnostic;
  const attributes = `type="${code}" message="${escapeXml(message)}"`;
  return `<failure ${attributes}>${lines.map(escapeXml).join('\n')}</failure>`;
}

function outputOf(lines: readonly string[], warnings: readonly Warning[]): string {
  const all = [...lines, ...warningsText(warnings, PLAIN).split('\n').slice(0, -1)];
  return `<system-out>${all.map(escapeXml).join('\n')}</system-out>`;
}

function escapeLines(text: string): string {
  return text.split('\n').map(escapeXml).join('\n');
}
