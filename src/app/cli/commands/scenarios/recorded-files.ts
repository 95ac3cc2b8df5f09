import { existsSync, statSync } from 'node:fs';
import { binaryFormatOf } from '../../../../scenario/listed-files.js';
import type { CommandReport, PipelineResult } from '../../../../scenario/pipeline.js';
import { isIgnoredByGit } from './git.js';

/** The commands whose output file depends only on their command line and their input. */
const REPRODUCIBLE = new Set(['draw', 'generate', 'expand']);

/** An output file of a command that is being recorded. */
export interface RecordedFile {
  readonly path: string;
  /** Missing if the scenario is to compare the file. It completes "not compared, because …". */
  readonly whyNotCompared: string | undefined;
}

/** Decides for each file that `draw`, `generate` or `expand` writes whether replays compare it. */
export function recordedFiles(
  commands: readonly (readonly string[])[],
  { reports }: PipelineResult,
): readonly RecordedFile[] {
  return reports.flatMap((report, index) => {
    const [name = ''] = commands[index] ?? [];
    const written = REPRODUCIBLE.has(name) ? (report.written ?? []) : [];
    return written.map(({ path }) => ({ path, whyNotCompared: whyNotCompared(path, report) }));
  });
}

function whyNotCompared(path: string, report: CommandReport): string | undefined {
  const format = binaryFormatOf(report);
  if (format !== undefined) {
    return `it is a ${format}`;
  }
  if (isIgnoredByGit(path)) {
    return 'Git ignores it';
  }
  if (!existsSync(path)) {
    return 'it does not exist yet; to compare it, run the command and record again with --force';
  }
  return statSync(path).isFile() ? undefined : 'it is not a regular file';
}

/** Tells the user whether replays will notice that a file is stale. */
export function recordedFileText({ path, whyNotCompared }: RecordedFile): string {
  return whyNotCompared === undefined
    ? `Each replay will compare ${path} with what the command writes, so commit that file too.`
    : `${path} will not be compared, because ${whyNotCompared}.`;
}
