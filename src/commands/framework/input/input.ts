import { GrowingBuffer } from '../../../support/input/bytes.js';
import { decode } from '../../../support/input/encoding/encoding.js';
import { type Chunks, type Input, linesOf, openInput } from '../../../support/input/input.js';
import { shellWord } from '../../../support/text/shell.js';
import { CommandError } from '../command-error.js';
import type { Context } from '../host/context.js';
import { reasonOf, unreadable } from '../host/files.js';
import { performOnStream } from '../host/perform.js';
import { otherCommand } from './other-command.js';

/** What diagnostics call standard input. */
export const STDIN = '<stdin>';

/** What diagnostics call a file that was named on the command line. */
export function sourceName(path: string): string {
  return path === '-' ? STDIN : path;
}

/** A file that a command reads. */
export interface InputFile {
  readonly path: string;
  /** The file's name in messages. */
  readonly name: string;
  /** Its path, quoted for the user's shell. */
  readonly quoted: string;
  readonly input: Input;
  /** Whether it is an argument with neither a header nor a model line, which no file could be. */
  readonly isFragment?: boolean;
}

/**
 * Opens a file, or standard input for `-`, and reads just enough to detect its format.
 * Throws CommandError.
 */
export async function openFile(
  context: Context,
  path: string,
  bytes: Chunks = readFrom(context, path),
): Promise<InputFile> {
  const name = sourceName(path);
  const input = await openInput(bytes, context.reading(name));
  return { path, name, quoted: shellWord(path, context.shell), input };
}

/**
 * Like `openFile`, but throws CommandError if the file's format belongs to another command. If no
 * command is given, it throws for every known format.
 */
export async function openFor(
  context: Context,
  path: string,
  command?: string,
): Promise<InputFile> {
  const file = await openFile(context, path);
  const fault = otherCommand(file, command);
  if (fault === undefined) return file;
  await file.input.close();
  throw new CommandError(fault, file.name);
}

/** Maximum size of a file that `readAsOneLine` reads, in MiB. */
const MAX_LINE_MIB = 64;

/** Reads a file, or standard input for `-`, and joins its lines with spaces. */
export async function readAsOneLine(context: Context, path: string): Promise<string> {
  const source = sourceName(path);
  const buffer = new GrowingBuffer();
  for await (const chunk of linesOf(readFrom(context, path), context.reading(source))) {
    buffer.add(chunk);
    if (buffer.length > MAX_LINE_MIB << 20)
      throw unreadable(source, `it is larger than ${MAX_LINE_MIB} MiB`);
  }

  const decoded = decode(buffer.bytes, { line: 1, column: 1 });
  if (decoded.kind === 'invalid') throw new CommandError(decoded.diagnostic, source);
  return decoded.text.replaceAll('\n', ' ').trim();
}

/** Streams a file. `reusesBuffer` is faster, but each chunk may be overwritten by the next. */
export async function* readFrom(
  context: Context,
  path: string,
  reusesBuffer = false,
): AsyncGenerator<Uint8Array> {
  try {
    if (path === '-') return yield* context.stdin();
    const { kind, size } = await context.files.status(path);
    if (kind === 'folder') throw unreadable(path, 'it is a folder');
    const bytes = context.files.read(path, reusesBuffer && kind === 'file');
    yield* performOnStream(context, bytes, kind === 'file' ? size : undefined);
  } catch (error) {
    context.signal.throwIfAborted();
    throw error instanceof CommandError ? error : unreadable(path, reasonOf(error));
  }
}
