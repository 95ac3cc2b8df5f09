import { type Roster, rosterOf } from '../../exercises/class/roster.js';
import { readTable, type SavedTable } from '../../exercises/class/table.js';
import { GrowingBuffer } from '../../input/bytes.js';
import type { Invalid } from '../../input/diagnostic.js';
import { tooLong } from '../../input/lines.js';
import { CommandError } from '../framework/command-error.js';
import { type Files, reasonOf, unreadable } from '../framework/files.js';
import type { SheetChoice } from './sheet.js';

/** Maximum table size in bytes. Moodle's grading worksheet includes online text submissions. */
const LARGEST = 1 << 24;

/** The class listed in the `--roster` file. @throws CommandError */
export async function rosterFor(
  files: Files,
  { roster, variants }: SheetChoice,
): Promise<Roster | undefined> {
  if (roster === undefined) return undefined;
  return unlessInvalid(rosterOf(await tableIn(files, roster), variants), roster);
}

/**
 * Reads a CSV file. The command may overwrite it only if `mayBeReplaced` is set.
 * @throws CommandError
 */
export async function tableIn(
  files: Files,
  path: string,
  mayBeReplaced = false,
): Promise<SavedTable> {
  const buffer = new GrowingBuffer();
  try {
    const { kind, size } = await files.status(path);
    const isWhole = mayBeReplaced && kind === 'file' && size <= LARGEST;
    for await (const chunk of isWhole ? [await files.readWhole(path)] : files.read(path)) {
      buffer.add(chunk);
      if (buffer.length > LARGEST) break;
    }
  } catch (error) {
    throw unreadable(path, reasonOf(error));
  }
  if (buffer.length > LARGEST)
    throw new CommandError(tooLong({ line: 1, column: 1 }, LARGEST), path);
  return unlessInvalid(await readTable(buffer.bytes), path);
}

/** @throws CommandError if the result is a diagnostic for the file `source` */
export function unlessInvalid<T extends object>(result: T | Invalid, source: string): T {
  if ('diagnostic' in result) throw new CommandError(result.diagnostic, source);
  return result;
}
