import { type Diagnostic, diagnosticOf } from '../../input/diagnostic.js';
import { FORMATS, type Format } from '../../input/format.js';
import { type Chunks, type Input, linesOf, openInput } from '../../input/input.js';
import { shellWord } from '../../text/shell.js';
import { CommandError } from './command-error.js';
import type { Context } from './context.js';
import { reasonOf, unreadable } from './files.js';
import { performOn } from './perform.js';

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

/** Maximum size of a file that `readLine` reads, in MiB. */
const LONGEST_LINE = 64;

/** Reads a file, or standard input for `-`, and joins its lines with spaces. */
export async function readLine(context: Context, path: string): Promise<string> {
  const decoder = new TextDecoder();
  let text = '';
  for await (const chunk of linesOf(readFrom(context, path), context.reading(sourceName(path)))) {
    text += decoder.decode(chunk, { stream: true });
    if (text.length > LONGEST_LINE << 20)
      throw unreadable(sourceName(path), `it is larger than ${LONGEST_LINE} MiB`);
  }
  return text.replaceAll('\n', ' ').trim();
}

/** Streams a file. `isLent` is faster, but each chunk may be overwritten by the next. */
export async function* readFrom(
  context: Context,
  path: string,
  isLent = false,
): AsyncGenerator<Uint8Array> {
  try {
    if (path === '-') return yield* context.stdin();
    const { kind, size } = await context.files.status(path);
    if (kind === 'folder') throw unreadable(path, 'it is a folder');
    const bytes = context.files.read(path, isLent && kind === 'file');
    yield* performOn(context, bytes, kind === 'file' ? size : undefined);
  } catch (error) {
    context.signal.throwIfAborted();
    throw error instanceof CommandError ? error : unreadable(path, reasonOf(error));
  }
}

/** Names the command that reads a file, unless it is the given command. */
export function otherCommand(
  { quoted, input: { format } }: InputFile,
  command = '',
): Diagnostic | undefined {
  if (format === undefined) return undefined;
  const { title, readBy }: Format = FORMATS[format.name];
  const isCertain = format.isDeclared || !command.endsWith('--log');
  if (!isCertain || readBy.some((it) => it === command)) return undefined;
  const other = readBy.find((it) => nameIn(it) === nameIn(command)) ?? readBy[0];
  const line = `sameview ${other} ${quoted}`;
  return diagnosticOf('format.other', format.at, `this is ${title}`, `read it with: ${line}`);
}

/** The command's name, without its subcommand or options. */
function nameIn(command: string): string | undefined {
  return command.split(' ')[0];
}
