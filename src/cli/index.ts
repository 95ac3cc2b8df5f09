/**
 * The commands of sameview as a function: the same answers as in a shell, without a process.
 *
 * @module sameview/commands
 */

import type { Captured } from '../commands/framework/capture.js';
import { capture } from '../commands/framework/capture.js';
import { MemoryFiles } from '../commands/framework/memory-files.js';
import { bytesOf } from '../input/bytes.js';
import { commandLineFault, commandsOf } from '../scenario/command-line.js';
import { nodeHost } from './node-host.js';

export type { Captured } from '../commands/framework/capture.js';
export type { FileNote } from '../commands/framework/respond.js';
export type { Finding } from '../report/answer.js';

/** What a command line finds around it. */
export interface CommandOptions {
  /** Files by their paths. With them, the commands neither read nor write files on the disk. */
  readonly files?: Readonly<Record<string, string | Uint8Array>>;
  readonly stdin?: string | Uint8Array | AsyncIterable<Uint8Array>;
  /** Stops the command; the promise is then rejected with the signal's reason. */
  readonly signal?: AbortSignal;
}

/** The answer to a command line. */
export interface CommandResult extends Captured {
  /** The files that were written, if `files` was given. */
  readonly written: Readonly<Record<string, Uint8Array>>;
}

/**
 * Runs a command line, as in `generate -n 3 -f 1 | check -`, or one command given word by word.
 * It prints nothing. Bad input is a result with exit code 2, not an exception.
 * @throws SyntaxError for a line that needs a shell: only quotes and `|` have a meaning
 */
export async function sameview(
  line: string | readonly string[],
  { files, stdin = '', signal = new AbortController().signal }: CommandOptions = {},
): Promise<CommandResult> {
  const fault = typeof line === 'string' && line.trim() !== '' ? commandLineFault(line) : undefined;
  if (fault !== undefined) throw new SyntaxError(fault);
  signal.throwIfAborted();
  const memory = files && new MemoryFiles(Object.entries(files));
  const surroundings = { env: process.env, signal, holdInterrupts: () => async () => undefined };
  const bytes = typeof stdin === 'string' ? bytesOf(stdin) : stdin;
  const captured = await capture(
    typeof line === 'string' ? commandsOf(line) : [line],
    (argv) => ({ ...nodeHost(surroundings, argv), ...(memory && { files: memory }) }),
    bytes instanceof Uint8Array ? [bytes] : bytes,
  );
  return Object.assign(captured, { written: Object.fromEntries(memory?.written ?? []) });
}
