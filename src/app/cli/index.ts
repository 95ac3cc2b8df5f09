/**
 * Runs sameview's commands in-process, with the same results as in a shell.
 *
 * @module sameview/commands
 */

import { MemoryFiles } from '../../commands/framework/host/memory-files.js';
import { commandLineFault, commandsOf } from '../../scenario/command-line.js';
import { bytesOf } from '../../support/input/bytes.js';
import { resolveCommand } from '../../support/input/command-aliases.js';
import type { Captured } from '../program/capture.js';
import { capture } from '../program/capture.js';
import { nodeHost } from './node-host.js';

export type { Finding } from '../../report/answer.js';
export type { Warning } from '../../report/warning.js';
export type { Captured } from '../program/capture.js';
export type { FileNote } from '../program/respond.js';

/** The environment in which a command line runs. */
export interface CommandOptions {
  /**
   * In-memory files, keyed by path. If given, commands never read or write the disk, and only
   * bundled algorithms run.
   */
  readonly files?: Readonly<Record<string, string | Uint8Array>>;
  readonly stdin?: string | Uint8Array | AsyncIterable<Uint8Array>;
  /** Stops the command; the promise is then rejected with the signal's reason. */
  readonly signal?: AbortSignal;
}

/** The result of a command line. */
export interface CommandResult extends Captured {
  /** The files that were written, if `files` was given. */
  readonly written: Readonly<Record<string, Uint8Array>>;
}

/**
 * Runs a command line such as `generate -n 3 -f 1 | check -`, or one command given as an array of
 * arguments. Prints nothing. Invalid input gives a result with exit code 2, not an exception.
 *
 * A pipeline's commands run one after another, and each in-memory output is limited to 256 MiB.
 * `scenarios` and `lsp` are not available.
 * @throws SyntaxError if the line uses shell syntax other than quotes and `|`
 */
export async function sameview(
  line: string | readonly string[],
  { files, stdin = '', signal = new AbortController().signal }: CommandOptions = {},
): Promise<CommandResult> {
  const fault = typeof line === 'string' && line.trim() !== '' ? commandLineFault(line) : undefined;
  if (fault !== undefined) throw new SyntaxError(fault);
  signal.throwIfAborted();
  const memory = files && new MemoryFiles(Object.entries(files));
  const processState = { env: process.env, signal, holdInterrupts: () => async () => undefined };
  const bytes = typeof stdin === 'string' ? bytesOf(stdin) : stdin;
  const chunks = bytes instanceof Uint8Array ? [bytes] : bytes;
  const captured = await capture(
    typeof line === 'string' ? commandsOf(line) : [resolveCommand(line)],
    (argv) => ({ ...nodeHost(processState, argv), ...(memory && { files: memory }) }),
    stdin === '' ? undefined : chunks,
  );
  return Object.assign(captured, { written: Object.fromEntries(memory?.written ?? []) });
}
