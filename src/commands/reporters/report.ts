import { Option } from '@commander-js/extra-typings';
import type { Diagnostic } from '../../input/diagnostic.js';
import { EARLIER_CODES } from '../../input/earlier-codes.js';
import type { Report } from '../../report/answer.js';
import { jsonDocument } from '../../text/json.js';
import { github } from './github.js';
import { junit } from './junit.js';
import { sarif } from './sarif.js';

/** Every way to write a report. A new one is added here, and all commands have it. */
const REPORTERS = {
  json: ({ data }: Report) => jsonDocument(withEarlierCodes(data)),
  github,
  sarif,
  junit,
} as const;

/** What some commands report to programs: what is wrong, in one file or in each of several. */
interface ReportData {
  readonly diagnostics?: readonly Diagnostic[];
  readonly files?: readonly ReportData[];
}

/** Every diagnostic also says what its code was called in the first release. */
function withEarlierCodes(data: ReportData): ReportData {
  const { diagnostics, files } = data;
  return {
    ...data,
    ...(diagnostics && { diagnostics: diagnostics.map(withEarlierCode) }),
    ...(files && { files: files.map(withEarlierCodes) }),
  };
}

function withEarlierCode({ code, ...diagnostic }: Diagnostic): Diagnostic {
  const earlierCode = EARLIER_CODES.get(code);
  return { code, ...(earlierCode && { earlierCode }), ...diagnostic };
}

/** `human` is the answer as a person reads it. */
export type Reporter = 'human' | keyof typeof REPORTERS;

const NAMES = ['human', ...(Object.keys(REPORTERS) as (keyof typeof REPORTERS)[])] as const;

export function isReporter(name: string): name is Reporter {
  return NAMES.some((it) => it === name);
}

export function reporterOption() {
  return new Option('--reporter <reporter>', 'how to write the result')
    .choices(NAMES)
    .default('human' as const);
}

/** The short form of `--reporter json`. */
export function jsonReporterOption() {
  return new Option('--json', 'the same as --reporter json').implies({ reporter: 'json' });
}

export function formatReport(report: Report, reporter: Exclude<Reporter, 'human'>): string {
  return REPORTERS[reporter](report);
}
