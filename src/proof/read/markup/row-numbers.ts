import { type TextLine, typedSpan } from '../../../support/input/lines.js';

const FIRST_CELL = /^(\s*\|\s*)(\d+[.)]?)(?=\s*\|)/;

/**
 * Follows the row numbers of a Markdown table. From 100 on, a number looks like inputs, so only the
 * row above can tell that this row has a number, and does not start with the execution 100:
 *
 *     | 100 | ~p1 | 110 |
 */
export class RowNumbers {
  #next: number | undefined;

  /** Blanks out a long number that continues the numbering. The markup rules skip short ones. */
  withoutNumber(line: TextLine): TextLine {
    const [whole, before = '', cell] = FIRST_CELL.exec(line.text) ?? [];
    if (whole === undefined || cell === undefined) {
      return line;
    }

    const number = Number.parseInt(cell, 10);
    const isShort = !/^\d{3}/.test(cell);
    const isNext = number === this.#next && number >= 100;
    this.#next = isShort || isNext ? number + 1 : undefined;
    if (!isNext) {
      return line;
    }
    const text = before.padEnd(whole.length) + line.text.slice(whole.length);
    return { ...line, text, typedAt: (offset) => typedSpan(line, offset) };
  }
}
