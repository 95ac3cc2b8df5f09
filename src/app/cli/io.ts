import { isatty } from 'node:tty';
import type { System } from '../../commands/framework/host/context.js';
import type { Files } from '../../commands/framework/host/files.js';
import type { CommandHost } from '../../commands/framework/host/host.js';
import { createInterruptHolder } from './interrupts.js';
import { hasWaitingInput, peekStdin, spaceForStdout } from './redirection.js';

export { Interrupted } from '../../commands/framework/host/context.js';

/**
 * An output stream for text, given as a string or in UTF-8. `write` waits until it is flushed.
 */
export interface Output {
  readonly isTerminal: boolean;
  readonly columns: number;
  write(text: string | Uint8Array): Promise<void>;
}

/** A command's streams, environment and signals. Tests supply their own. */
export interface Io {
  readonly stdin: AsyncIterable<Uint8Array>;
  readonly stdinIsTerminal: boolean;
  readonly peekStdin?: System['peekStdin'];
  readonly hasWaitingInput?: System['hasWaitingInput'];
  readonly spaceForStdout?: CommandHost['spaceForStdout'];
  readonly stdout: Output;
  readonly stderr: Output;
  readonly env: Readonly<Record<string, string | undefined>>;
  /** Aborted by Ctrl-C while interrupts are held, or if standard output cannot be written. */
  readonly signal: AbortSignal;
  /** Aborted, with `ClosedPipe` as reason, when the output pipe is closed. */
  readonly closed: AbortSignal;
  /**
   * Lets the command clean up on Ctrl-C, until the returned function is called. Otherwise the
   * operating system ends the process at once. The parent process sees no difference.
   */
  readonly holdInterrupts: () => () => Promise<void>;
  /** Receives each output file that a scenario discards, in place of the disk. */
  readonly writeDiscarded?: Files['write'];
  /** Tells a scenario about each file that its command reads. */
  readonly onRead?: (path: string) => void;
}

/** The process without its streams. */
export type ProcessState = Pick<
  Io,
  'env' | 'signal' | 'holdInterrupts' | 'writeDiscarded' | 'onRead'
>;

/** The reader of our output has closed the pipe, as in `| head`. This is not an error. */
export class ClosedPipe extends Error {}

/** Standard output cannot be written, for example because the disk is full. */
export class BrokenOutput extends Error {}

/** The process's own streams, environment and signals. */
export function nodeIo(): Io {
  const { stdout, stderr, env } = process;
  const [abort, closed] = [new AbortController(), new AbortController()];
  stdout.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code === 'EPIPE') closed.abort(new ClosedPipe());
    else abort.abort(new BrokenOutput(error.message, { cause: error }));
  });
  stderr.on('error', () => undefined);
  return {
    stdin: standardInput(abort.signal),
    stdinIsTerminal: isatty(0),
    peekStdin,
    hasWaitingInput,
    spaceForStdout,
    stdout: output(stdout, AbortSignal.any([abort.signal, closed.signal])),
    // Still open after Ctrl-C, to report how far the command got.
    stderr: output(stderr),
    env,
    signal: abort.signal,
    closed: closed.signal,
    holdInterrupts: createInterruptHolder(abort),
  };
}

/** Opened at the first read, because an open standard input keeps a process alive. */
async function* standardInput(signal: AbortSignal): AsyncGenerator<Uint8Array> {
  const { stdin } = process;
  signal.addEventListener('abort', () => stdin.destroy(signal.reason));
  yield* stdin;
}

function output(stream: NodeJS.WriteStream, signal?: AbortSignal): Output {
  return {
    isTerminal: stream.isTTY === true,
    columns: stream.columns ?? 80,
    write: async (text) => {
      if (signal?.aborted) return;
      await new Promise<void>((resolve) => stream.write(text, () => resolve()));
    },
  };
}
