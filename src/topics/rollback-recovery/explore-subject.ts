import type { Context } from '../../commands/framework/host/context.js';
import type { InputFile } from '../../commands/framework/input/input.js';
import type { SubjectResult } from '../../explorer/subject/subject.js';
import type { LogFileOptions } from './commands/log-options.js';
import { crashedRun } from './commands/names.js';
import { readNamedRun } from './commands/run-file.js';
import { recoverySubject } from './page/subject.js';

export { logOptions } from './commands/log-options.js';

/** Reads a run, tracing spans or vector-clock logs as the subject of a page. */
export async function subjectOfRun(
  context: Context,
  files: readonly InputFile[],
  name: string,
  options: LogFileOptions & { readonly crash?: string | undefined },
): Promise<SubjectResult> {
  const run = await readNamedRun(context, files, options);
  return recoverySubject(options.crash === undefined ? run : crashedRun(run, options.crash), name);
}
