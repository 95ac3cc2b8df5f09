import type { Finding, Report } from '../../report/answer.js';
import { escapeXml } from '../../text/escape.js';

/** The findings as a JUnit test suite, with one test case each. */
export function junit({ command, findings }: Report): string {
  const failures = findings.filter((it) => 'diagnostic' in it).length;
  const counts = `tests="${findings.length}" failures="${failures}" errors="0"`;
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites name="sameview" ${counts}>`,
    `  <testsuite name="${command}" ${counts}>`,
    ...findings.flatMap((finding) => testCase(command, finding)),
    '  </testsuite>',
    '</testsuites>',
    '',
  ].join('\n');
}

function testCase(command: string, finding: Finding): readonly string[] {
  const { source, name = source } = finding;
  return [
    `    <testcase classname="sameview.${command}" name="${escapeXml(name)}">`,
    `      ${resultOf(finding)}`,
    '    </testcase>',
  ];
}

function resultOf(finding: Finding): string {
  if ('conclusion' in finding) return `<system-out>${escapeXml(finding.conclusion)}</system-out>`;
  const { code, at, message, hint } = finding.diagnostic;
  const place = at && `${finding.source}:${at.line}:${at.column}`;
  const details = [place, hint].flatMap((it) => (it === undefined ? [] : [escapeXml(it)]));
  return `<failure type="${code}" message="${escapeXml(message)}">${details.join('\n')}</failure>`;
}
