import { once } from '../../collections/lazy.js';
import { readableText } from '../../input/bytes.js';
import type { Chunks } from '../../input/input.js';
import type { Answer, Finding } from '../../report/answer.js';
import { jsonDocument } from '../../text/json.js';
import type { System } from './context.js';
import { type CommandHost, EXIT, type Stream } from './host.js';
import { MemorySink } from './memory-files.js';
import { type FileNote, respond } from './respond.js';
import { FILE } from './write-answer.js';

/** What a command line found out, and what it would print in a shell. */
export interface Captured {
  /** Of the last command: 0 holds, 1 does not hold, 2 bad input or usage, 3 incomplete. */
  readonly exit: number;
  readonly stdout: string;
  readonly stderr: string;
  /** The last command's result as JSON data; undefined if it only makes a document. */
  readonly data: Readonly<Record<string, unknown>> | undefined;
  /** What the commands accepted, and the diagnostics of what they did not. */
  readonly findings: readonly Finding[];
  readonly notes: readonly FileNote[];
}

/** A host without its streams. */
export type QuietHost = System & Pick<CommandHost, 'print'>;

/** Runs the commands of a pipeline one after the other, with their streams in memory. */
export async function capture(
  commands: readonly (readonly string[])[],
  hostFor: (argv: readonly string[]) => QuietHost,
  stdin: Chunks = [],
): Promise<Captured> {
  const errors = new MemorySink('standard error');
  // Notes come while other work goes on, which a full buffer must not break.
  const stderr: Stream = { ...FILE, write: (text) => errors.write(text).catch(() => undefined) };
  const responses = [];
  let printed: Uint8Array | undefined;
  for (const argv of commands) {
    const output = new MemorySink('standard output');
    const stdout: Stream = { ...FILE, write: (text) => output.write(text) };
    const streams = { stdin: printed ? [printed] : stdin, stdinIsTerminal: false, stdout, stderr };
    responses.push(await respond(argv, { ...hostFor(argv), ...streams }));
    printed = output.bytes;
    // The beginning of a chain is a chain, too: the next command must not take it for the whole.
    if (output.isFull) break;
  }
  const { answer } = responses.at(-1)!;
  const data = once(() => dataOf(answer));
  return {
    exit: EXIT[answer.outcome],
    stdout: readableText(printed!),
    stderr: readableText(errors.bytes),
    // It can be larger than the input.
    get data() {
      return data();
    },
    findings: responses.flatMap((it) => it.answer.findings ?? []),
    notes: responses.flatMap((it) => it.notes),
  };
}

function dataOf({ data, documents }: Answer): Captured['data'] {
  const json = data ? jsonDocument(data) : documents?.['json']?.();
  return json && JSON.parse(typeof json === 'string' ? json : [...json.pieces].join(''));
}
