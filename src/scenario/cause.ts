import { join } from 'node:path';
import type { Position } from '../input/diagnostic.js';
import type { PipelineResult } from './pipeline.js';
import { isRecord, jsonIn } from './replay.js';

/** An error that a scenario's command found in one of its input files. */
export interface InputError {
  readonly file: string;
  readonly at: Position;
  readonly message: string;
}

const LOCATED = /^([^\s<].*?):(\d+):(\d+): ([a-z]+\.[a-z-]+: .*)/m;

/** The first error with a position in a JSON or text report. `folder` is where the command ran. */
export function causeIn(
  { stdout, stderr }: PipelineResult,
  folder: string,
): InputError | undefined {
  const report = jsonIn(stdout);
  const text = isRecord(report) ? linesOf(report).join('\n') : stdout;
  const [, file, line, column, message] = LOCATED.exec(`${text}\n${stderr}`) ?? [];
  if (file === undefined) return undefined;
  const at = { line: Number(line), column: Number(column) };
  return { file: join(folder, file), at, message: message! };
}

/** The diagnostics of a JSON report, as the text report would begin them. */
function linesOf({
  file,
  files,
  diagnostics,
}: Readonly<Record<string, unknown>>): readonly string[] {
  if (Array.isArray(files)) return files.filter(isRecord).flatMap(linesOf);
  if (typeof file !== 'string' || !Array.isArray(diagnostics)) return [];
  return diagnostics.map(
    (it) => `${file}:${it.at?.line}:${it.at?.column}: ${it.code}: ${it.message}`,
  );
}
