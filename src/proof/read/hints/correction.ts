import type { FixEdit } from '../../../support/input/diagnostic.js';
import type { TextSpan } from '../../../support/input/edited-text.js';
import { type TextLine, typedSpan } from '../../../support/input/lines.js';

/** The text that a hint says to write, and the part of a line that it replaces. */
export interface Correction extends TextSpan {
  readonly text: string;
  /** Identifies each slip that it undoes, so that the same slip can be found on other lines. */
  readonly slips: readonly string[];
}

type Replacement = Omit<Correction, 'slips'>;

/**
 * Returns the edit of the file that makes a correction, or undefined if that spans several typed
 * lines. The edit leaves out the unchanged start and end, so that their markup stays.
 */
export function editFor(line: TextLine, correction: Replacement): FixEdit | undefined {
  const { from, to, text } = narrowed(line.text, correction);
  const isAtEnd = from >= line.text.length;
  const first = typedSpan(line, isAtEnd ? from - 1 : from);
  const last = to > from ? typedSpan(line, to - 1) : first;
  if (first.line !== last.line) return undefined;

  const start = isAtEnd ? first.to : first.from;
  return { line: first.line, column: start + 1, length: to > from ? last.to - start : 0, text };
}

/** Leaves out what both texts start and end with. Markup has become spaces, so those may differ. */
function narrowed(line: string, correction: Replacement): Replacement {
  let { from, to, text } = correction;
  while (from < to && line[from] === text[0]) {
    const spaces = line.slice(from, to).search(/[^ ]|$/);
    from += Math.max(1, spaces);
    text = spaces > 0 ? text.trimStart() : text.slice(1);
  }
  while (from < to && line[to - 1] === text.at(-1)) {
    to--;
    text = text.slice(0, -1);
  }
  return { from, to, text };
}
