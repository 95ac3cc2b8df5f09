import type { Report } from '../../report/answer.js';
import type { Diagnostic } from '../../support/input/diagnostic.js';
import { EARLIER_CODES } from '../../support/input/earlier-codes.js';
import { jsonDocument } from '../../support/text/json.js';
import type { Reporter } from '../options/specs/reporter.js';
import { github } from './github.js';
import { gradescope } from './gradescope.js';
import { junit } from './junit.js';
import { sarif } from './sarif.js';

/** All report formats. Every command with `--reporter` has each of them. */
const REPORTERS = {
  json: ({ data }: Report) => jsonDocument(withLegacyCodes(data)),
  github,
  sarif,
  junit,
  gradescope,
} satisfies Record<Exclude<Reporter, 'human'>, (report: Report) => string>;

/** The diagnostics in a JSON report, for one file or for several. */
interface ReportData {
  readonly diagnostics?: readonly Diagnostic[];
  readonly files?: readonly ReportData[];
}

/** Adds to each diagnostic the name that its code had in the first release. */
function withLegacyCodes(data: ReportData): ReportData {
  const { diagnostics, files } = data;
  return {
    ...data,
    ...(diagnostics && { diagnostics: diagnostics.map(withLegacyCode) }),
    ...(files && { files: files.map(withLegacyCodes) }),
  };
}

function withLegacyCode({ code, ...diagnostic }: Diagnostic): Diagnostic {
  const earlierCode = EARLIER_CODES.get(code);
  return { code, ...(earlierCode && { earlierCode }), ...diagnostic };
}

export function formatReport(report: Report, reporter: Exclude<Reporter, 'human'>): string {
  return REPORTERS[reporter](report);
}
