import type { Run } from '../../../../src/model/events/run.js';
import type { LogOptions } from '../../../../src/topics/rollback-recovery/format/log/read-log.js';
import { readRun } from '../../../../src/topics/rollback-recovery/format/read.js';
import type { ReadRun } from '../../../../src/topics/rollback-recovery/format/result.js';
import { formatRun } from '../../../../src/topics/rollback-recovery/format/write.js';

/** What is read of a text that must be a run. */
export async function readIn(text: string, log?: LogOptions): Promise<ReadRun> {
  const result = await readRun(text, log);
  if (result.kind === 'invalid') throw new Error(JSON.stringify(result.diagnostic));
  return result;
}

export async function runIn(text: string): Promise<Run> {
  return (await readIn(text)).run;
}

/** The lines of the processes, and then the notes, for a file of words. */
export async function wordsOn(text: string, log?: LogOptions): Promise<string> {
  const { run, names, notes } = await readIn(text, log);
  return [...formatRun(run, names).split('\n').slice(1, -1), ...notes].join('\n  ');
}

/** The run in a text with the notes on it, or why it is refused. */
export async function told(text: string, log?: LogOptions): Promise<string> {
  const result = await readRun([Buffer.from(text)], log);
  if (result.kind === 'run') return formatRun(result.run, result.names) + result.notes.join('\n');
  const { at, code, message } = result.diagnostic;
  return `${at?.line}:${at?.column} ${code}: ${message}`;
}
