import { type Diagnostic, diagnosticOf } from '../../../input/diagnostic.js';
import { grouped } from '../../../words/grouped.js';

/** No answer of a student has more bytes. */
const MOST_BYTES = 4 * 1024 * 1024;

export function tooLarge(size: number): Diagnostic | undefined {
  if (size <= MOST_BYTES) return undefined;
  return diagnosticOf(
    'format.too-long',
    undefined,
    `the file has ${grouped(size)} bytes: no answer has more than ${grouped(MOST_BYTES)}`,
  );
}

/** What systems and editors leave beside the files of people. */
export function isBeside(name: string): boolean {
  return /^\.|^(?:__MACOSX|node_modules|Thumbs\.db|desktop\.ini|Icon\r)$|^~\$|~$|\.bak$/i.test(
    name,
  );
}
