import { CommandError } from '../../../commands/framework/command-error.js';
import type { OptionSpec } from '../../../commands/framework/declare/option-spec.js';
import { ONLY_FOR_FILES } from '../../../commands/framework/declare/subjects.js';
import type { Context } from '../../../commands/framework/host/context.js';
import { openFile } from '../../../commands/framework/input/input.js';
import { readTraceHeader } from '../trace/check.js';
import type { TraceHeader } from '../trace/event.js';

export const HEADER = {
  flags: '--header <file>',
  description: 'header file for a Raft log or Paxos trace; can map your own field names',
  group: 'log',
  common: ['trace'],
  path: 'input',
  ...ONLY_FOR_FILES,
} as const satisfies OptionSpec;

/** The header that `--header` names. Throws CommandError. */
export async function headerIn(
  context: Context,
  path: string | undefined,
): Promise<TraceHeader | undefined> {
  if (path === undefined) return undefined;
  const { name, input } = await openFile(context, path);
  const result = await readTraceHeader(input);
  if (result.kind === 'invalid') throw new CommandError(result.diagnostic, name);
  return result.header;
}

/** Whether a log is complete, unlike a pipe that a running server still writes to. */
export async function isRegularFile({ files }: Context, path: string): Promise<boolean> {
  return path !== '-' && (await files.status(path)).kind === 'file';
}
