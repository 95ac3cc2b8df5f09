import { type Diagnostic, diagnosticOf } from '../../../support/input/diagnostic.js';
import { FORMATS, type Format } from '../../../support/input/format.js';
import type { Input } from '../../../support/input/input.js';

/** A file whose first bytes have been read. `quoted` is its path, quoted for the user's shell. */
interface OpenedFile {
  readonly path: string;
  readonly quoted: string;
  readonly input: Input;
}

/** Source files have no header, so their extension decides. */
const SOURCE_FILE = /\.(py|[cm]?[jt]s)$/i;
const PROGRAM = /\.(java|c)$/i;

const ALGORITHM_COMMANDS = ['refute', 'run', 'valence'];

/** These commands take a chain file only together with names of its executions. */
export const NAMES_AFTER_CHAIN: Readonly<Record<string, readonly string[]>> = {
  view: ['NAME'],
  similar: ['NAME', 'NAME'],
};

/** Recognises a file's kind, and names the command that takes it, unless that is `command`. */
export function otherCommand(
  { path, quoted, input: { format } }: OpenedFile,
  command = '',
): Diagnostic | undefined {
  if (format === undefined)
    return command.endsWith('--log') ? undefined : sourceFileDiagnostic(path, quoted, command);
  const { title, readBy }: Format = FORMATS[format.name];
  const isCertain = format.isDeclared || !command.endsWith('--log');
  if (!isCertain || readBy.some((it) => it === command)) return undefined;
  const other = readBy.find((it) => nameIn(it) === nameIn(command)) ?? readBy[0];
  const names = format.name === 'chain' ? NAMES_AFTER_CHAIN[command] : undefined;
  const line = ['sameview', names ? command : other, quoted, ...(names ?? [])].join(' ');
  return diagnosticOf('format.other', format.at, `this is ${title}`, `read it with: ${line}`);
}

function sourceFileDiagnostic(
  path: string,
  quoted: string,
  command: string,
): Diagnostic | undefined {
  if (PROGRAM.test(path))
    return diagnosticOf(
      'format.other',
      undefined,
      'this is the source of a program',
      'test it with: sameview refute --exec "COMMAND THAT RUNS IT" -n 4 -f 1',
    );
  if (!SOURCE_FILE.test(path) || ALGORITHM_COMMANDS.includes(command)) return undefined;
  const line = ['draw', 'explore'].includes(command)
    ? `sameview refute ${quoted} -n 4 -f 1 -o FILE.${command === 'draw' ? 'svg' : 'html'}`
    : `sameview refute ${quoted} -n 4 -f 1`;
  return diagnosticOf('format.other', undefined, 'this is an algorithm', `test it with: ${line}`);
}

/** The command's name, without its subcommand or options. */
function nameIn(command: string): string | undefined {
  return command.split(' ')[0];
}
