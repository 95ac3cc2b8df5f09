import { reportOf } from '../../commands/framework/declare/result.js';
import type { System } from '../../commands/framework/host/context.js';
import { type CommandHost, EXIT, type Stream } from '../../commands/framework/host/host.js';
import { MemorySink } from '../../commands/framework/host/memory-files.js';
import { FILE_SCREEN } from '../../commands/framework/output/write-answer.js';
import type { Finding } from '../../report/answer.js';
import { allWarningsOf } from '../../report/answer.js';
import type { Warning } from '../../report/warning.js';
import { once } from '../../support/collections/lazy.js';
import { readableText } from '../../support/input/bytes.js';
import type { Chunks } from '../../support/input/input.js';
import { type FileNote, respond } from './respond.js';

/** The result of a command line, and what it would print in a shell. */
export interface Captured {
  /** The last command's exit code: 0 success, 1 negative verdict, 2 invalid, 3 incomplete. */
  readonly exit: number;
  readonly stdout: string;
  readonly stderr: string;
  /** The last command's result as JSON data; undefined if it only writes a document. */
  readonly data: Readonly<Record<string, unknown>> | undefined;
  /** A conclusion for each accepted input, and a diagnostic for each problem. */
  readonly findings: readonly Finding[];
  /** Where a command has checked less than it may seem. Absent if there are no warnings. */
  readonly warnings?: readonly Warning[];
  readonly notes: readonly FileNote[];
}

/** A host without its streams. */
export type HostWithoutStreams = System & Pick<CommandHost, 'print'>;

/** Runs the commands of a pipeline in sequence, with their streams in memory. */
export async function capture(
  commands: readonly (readonly string[])[],
  hostFor: (argv: readonly string[]) => HostWithoutStreams,
  stdin?: Chunks,
): Promise<Captured> {
  const errors = new MemorySink('standard error');
  // Notes are written during other work, which must not fail if this buffer is full.
  const stderr: Stream = {
    ...FILE_SCREEN,
    write: (text) => errors.write(text).catch(() => undefined),
  };
  const responses = [];
  let printed: Uint8Array | undefined;
  for (const argv of commands) {
    const output = new MemorySink('standard output');
    const stdout: Stream = { ...FILE_SCREEN, write: (text) => output.write(text) };
    const streams = {
      stdin: printed ? [printed] : (stdin ?? []),
      stdinIsTerminal: false,
      stdout,
      stderr,
    };
    const peekStdin = (printed ?? stdin) && (() => 'pipe' as const);
    responses.push(await respond(argv, { ...hostFor(argv), ...streams, peekStdin }));
    printed = output.bytes;
    // A truncated chain is still a valid chain, so the next command must not receive it.
    if (output.isFull) break;
  }
  const { answer } = responses.at(-1)!;
  const warnings = responses.flatMap((it) => allWarningsOf(it.answer));
  const data = once(() => reportOf(answer));
  return {
    exit: EXIT[answer.outcome],
    stdout: readableText(printed!),
    stderr: readableText(errors.bytes),
    // Computed lazily, because it can be larger than the input.
    get data() {
      return data();
    },
    findings: responses.flatMap((it) => it.answer.findings ?? []).map(withoutTime),
    ...(warnings.length > 0 && { warnings }),
    notes: responses.flatMap((it) => it.notes),
  };
}

/** The same command line gives the same findings, however long it takes. */
function withoutTime(finding: Finding): Finding {
  // A spread would drop `score`, which is not enumerable.
  const { seconds: _, ...properties } = Object.getOwnPropertyDescriptors(finding);
  return Object.defineProperties({}, properties) as Finding;
}
