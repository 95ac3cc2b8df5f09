import { bytesOf } from '../../../../support/input/bytes.js';
import {
  windows1252Bytes,
  windows1252Text,
} from '../../../../support/input/encoding/windows-1252.js';
import { visibleLines } from '../../../../support/text/escape.js';

/**
 * Whether a cell holds the text that a run has written, possibly after a spreadsheet has changed
 * its white space, or has opened or saved it in a one-byte encoding.
 */
export function isSavedFormOf(cell: string, text: string): boolean {
  if (cell === text) {
    return true;
  }

  const saved = charactersOf(cell);
  const written = charactersOf(text);
  const misread = charactersOf(windows1252Text(bytesOf(visibleLines(text))));
  return (
    saved.join('') === misread.join('') ||
    (saved.length === written.length &&
      written.every((character, index) => maySaveAs(character, saved[index] ?? '')))
  );
}

function charactersOf(text: string): readonly string[] {
  return [...visibleLines(text).normalize().replace(/\s/g, '')];
}

/** A table in any one-byte encoding is read as Windows-1252. No such encoding changes ASCII. */
function maySaveAs(written: string, saved: string): boolean {
  if (written === saved || isAscii(written)) {
    return written === saved;
  }
  const isPlaceholder = saved === '?' || saved === '\ufffd';
  return isPlaceholder || (!isAscii(saved) && windows1252Text(windows1252Bytes(saved)) === saved);
}

function isAscii(character: string): boolean {
  return character <= '~';
}
