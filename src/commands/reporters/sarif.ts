import { sep } from 'node:path';
import { CODES } from '../../input/codes.js';
import { EARLIER_CODES } from '../../input/earlier-codes.js';
import type { Finding, Report } from '../../report/answer.js';
import { jsonDocument } from '../../text/json.js';
import { STDIN } from '../framework/input.js';
import { version } from '../framework/version.js';

/** The findings as SARIF 2.1.0, for code scanning tools. */
export function sarif({ findings }: Report): string {
  const codes = new Set(findings.flatMap((it) => ('diagnostic' in it ? it.diagnostic.code : [])));
  const rules = [...codes].map((id) => {
    const earlier = EARLIER_CODES.get(id);
    const deprecatedIds = earlier === undefined ? {} : { deprecatedIds: [earlier] };
    return { id, ...deprecatedIds, shortDescription: { text: CODES[id] } };
  });
  const driver = { name: 'sameview', version: version(), rules };
  return jsonDocument({
    $schema: 'https://json.schemastore.org/sarif-2.1.0.json',
    version: '2.1.0',
    runs: [{ tool: { driver }, columnKind: 'utf16CodeUnits', results: findings.map(resultOf) }],
  });
}

function resultOf(finding: Finding): object {
  const uri = finding.source === STDIN ? 'stdin' : uriOf(finding.source);
  const location = (region: object): object => ({
    physicalLocation: { artifactLocation: { uri }, ...region },
  });
  if ('conclusion' in finding)
    return {
      kind: 'pass',
      level: 'none',
      message: { text: finding.conclusion },
      locations: [location({})],
    };
  const { code, at, message, hint } = finding.diagnostic;
  const region = at && { region: { startLine: at.line, startColumn: at.column } };
  return {
    ruleId: code,
    kind: 'fail',
    level: 'error',
    message: { text: hint === undefined ? message : `${message} (${hint})` },
    locations: [location({ ...region })],
  };
}

/**
 * Converts a path to a URI, escaping reserved characters and replacing Windows backslashes. A
 * relative path stays relative, so the report is valid in any checkout.
 */
function uriOf(file: string): string {
  const path = file.replaceAll(sep, '/').split('/').map(encodeURIComponent).join('/');
  return /^(\/|[a-z]%3A\/)/i.test(path) ? new URL(path, 'file:///').href : path;
}
