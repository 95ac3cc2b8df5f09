import type { LogOptions } from '../../../src/run/format/log/read-log.js';
import { readRun } from '../../../src/run/format/read.js';
import { formatRun } from '../../../src/run/format/write.js';
import type { Run } from '../../../src/run/run.js';

/** The run in a text. */
export async function runIn(text: string): Promise<Run> {
  const result = await readRun([Buffer.from(text)]);
  if (result.kind === 'invalid') throw new Error(JSON.stringify(result.diagnostic));
  return result.run;
}

/** The run in a text with the notes on it, or why it is refused. */
export async function told(text: string, log?: LogOptions): Promise<string> {
  const result = await readRun([Buffer.from(text)], log);
  if (result.kind === 'run') return formatRun(result.run, result.names) + result.notes.join('\n');
  const { at, code, message } = result.diagnostic;
  return `${at?.line}:${at?.column} ${code}: ${message}`;
}
