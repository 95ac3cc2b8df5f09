import { bytesOf } from '../../../support/input/bytes.js';
import { FORMATS, type FormatName, formatNamed } from '../../../support/input/format.js';
import { resemblesRun } from '../../../support/input/recognition/broken-run.js';
import { recognize } from '../../../support/input/recognition/recognize.js';

/** What a file is, if a command can be about it. */
export type FileType = FormatName | 'algorithm';

/** The words of the command that checks each type of file, without the file's name. */
export function commandFor(type: FileType): readonly string[] {
  if (type === 'algorithm') return ['refute'];
  // `grade` needs submissions as well.
  if (type === 'assignment') return ['worksheet'];
  return FORMATS[type].readBy[0].split(' ');
}

/**
 * Recognises a file as the commands do. Its extension counts for less than a format that it
 * declares, and for more than a guess, so that a damaged file gets the errors of its own command.
 */
export function typeOf(name: string, text: string): FileType | undefined {
  // Editors often add `.txt`.
  const [, extension = ''] = /\.(\w+?)(?:\.txt)?$/.exec(name.toLowerCase()) ?? [];
  if (/^(?:py|[cm]?[jt]s)$/.test(extension)) return 'algorithm';

  const recognized = recognize(bytesOf(`${text}\n`), /^\s*\{/.test(text), true);
  const format = recognized === 'unclear' ? undefined : recognized;
  if (format?.isDeclared) return format.name;

  const named = formatNamed(`sameview/${extension}`);
  // Programs of any kind write `.log` files.
  if (named !== undefined && named !== 'log') return named;
  if (format) return format.name;
  if (/^\s*[~≈]/m.test(text)) return 'chain';
  return !/[~≈]/.test(text) && resemblesRun(text) ? 'run' : undefined;
}
