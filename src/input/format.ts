import { quote } from '../text/json.js';
import { type Diagnostic, diagnosticOf, type Position } from './diagnostic.js';

/** A format of files: what people call it, and which commands read it. */
export interface Format {
  /** What a file in this format is, as in "this is a run". */
  readonly title: string;
  /** The latest version; undefined for a format of others, in which files do not say their name. */
  readonly latest: number | undefined;
  /** The command lines that read it, without the program and the file; the usual one first. */
  readonly readBy: readonly string[];
}

/**
 * Every format that sameview reads. A text begins with the line `sameview/NAME VERSION`; JSON says
 * the same in its fields `format` and `version`. The readers live with what they read.
 */
export const FORMATS = {
  chain: { title: 'a chain', latest: 2, readBy: ['check', 'draw', 'explore'] },
  proof: { title: 'a proof', latest: 1, readBy: ['check', 'expand', 'explore'] },
  simplices: { title: 'a list of simplices for k-set agreement', latest: 1, readBy: ['check'] },
  windows: { title: 'a proof in windows', latest: 1, readBy: ['check', 'draw', 'explore'] },
  run: { title: 'a run', latest: 1, readBy: ['recover', 'explore'] },
  replication: { title: 'a story of replication', latest: 1, readBy: ['replicate', 'explore'] },
  'replication-trace': {
    title: 'a trace of replication',
    latest: 1,
    readBy: ['replicate trace', 'explore'],
  },
  shard: { title: 'the result of a shard', latest: 1, readBy: ['merge'] },
  assignment: { title: 'an assignment', latest: 1, readBy: ['grade'] },
  scenario: { title: 'a scenario', latest: 1, readBy: ['scenarios'] },
  log: {
    title: 'a log with vector clocks',
    latest: undefined,
    readBy: ['recover --log', 'explore --log'],
  },
  spans: {
    title: 'an export of spans',
    latest: undefined,
    readBy: ['recover', 'explore', 'recover --log', 'explore --log'],
  },
} as const satisfies Readonly<Record<string, Format>>;

export type FormatName = keyof typeof FORMATS;

/** The format that a file calls itself by, as in `sameview/chain`; undefined if it is unknown. */
export function formatCalled(name: unknown): FormatName | undefined {
  const formats = Object.keys(FORMATS) as FormatName[];
  // So the first release called them.
  if (name === 'sameview/complex') return 'simplices';
  return formats.find((format) => name === `sameview/${format}`);
}

/** The first line of a text in the first version of a format. */
export function firstLine(format: FormatName): string {
  return `sameview/${format} 1`;
}

/** Refuses a version that this program does not read. */
export function versionFault(
  format: FormatName,
  version: number | string,
  at: Position,
): Diagnostic | undefined {
  const { latest = 0 } = FORMATS[format];
  if (/^[1-9]\d*$/.test(String(version)) && Number(version) <= latest) return undefined;
  return diagnosticOf(
    'format.version',
    at,
    `version ${quote(version)} of the ${format} format is not known`,
    `this program reads ${latest === 1 ? 'version 1' : `versions 1 to ${latest}`}`,
  );
}

/** Refuses a file in another format than the expected one. */
export function otherFormat(found: FormatName, expected: FormatName, at: Position): Diagnostic {
  const message = `this is ${FORMATS[found].title}, not ${FORMATS[expected].title}`;
  return diagnosticOf('format.other', at, message);
}
