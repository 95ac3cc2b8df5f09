import type { FixEdit } from '../../support/input/diagnostic.js';
import { fixOf } from '../../support/input/fix.js';
import type { Reading } from '../../support/input/reading.js';

/**
 * Whether the reader has skipped an edited line as prose. Such an edit only hides its error.
 * @param reading the reading of the edited text
 * @param lines the text before the edits
 */
export function isEditSkipped(
  { skippedLines }: Reading,
  lines: readonly string[],
  edits: readonly FixEdit[],
): boolean {
  if (skippedLines.size === 0) {
    return false;
  }
  return fixOf(lines, edits, '\n').lines.some(({ line }) => skippedLines.has(line));
}
