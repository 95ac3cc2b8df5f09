import { normalizeLine } from '../text/lookalike.js';
import { MAX_LINE_BYTES, type TextLine } from './lines.js';

/** Maximum number of lines above the header, not counting blank lines, comments and code fences. */
export const MAX_PREAMBLE_LINES = 10_000;

/** Maximum number of characters in those lines. */
export const MAX_PREAMBLE_LENGTH = MAX_LINE_BYTES;

/** This many lines may precede a header even if they are very long, or look like notation. */
const SHORT_PREAMBLE_LINES = 20;

/** Whether a line is meant as a header, such as `sameview/chain 1`. It may still be a wrong one. */
export function isHeaderLine(text: string, isStrict: boolean): boolean {
  return /^\s*sameview\//i.test(isStrict ? text : normalizeLine(text, () => undefined));
}

/** A line that no header precedes. */
export interface PreambleLine {
  readonly line: TextLine;
  /** The line that has closed a code block, if no block has opened since. */
  readonly closedAt: number | undefined;
}

/**
 * Holds the lines at the start of a text until it is clear what they are. They are a title or prose
 * if a header follows, and otherwise the start of a text without a header.
 */
export class Preamble {
  readonly lines: PreambleLine[] = [];
  #length = 0;

  /** @param isNotation whether some first lines are the start of a text without a header */
  constructor(readonly isNotation: (lines: readonly TextLine[]) => boolean) {}

  /** Whether the search for a header has reached its limit. */
  get isFull(): boolean {
    const count = this.lines.length;
    const isLong = count > SHORT_PREAMBLE_LINES && this.#length > MAX_PREAMBLE_LENGTH;
    return isLong || count > MAX_PREAMBLE_LINES;
  }

  /** Adds a line, and returns whether a header may still follow. */
  add(line: TextLine, closedAt: number | undefined): boolean {
    this.lines.push({ line, closedAt });
    this.#length += line.text.length;
    if (JSON_START.test(line.text) || this.isFull) {
      return false;
    }

    // A long text without a header must not wait for its end, because it is read as a stream.
    const isTimeToDecide = this.lines.length === SHORT_PREAMBLE_LINES + 1;
    return !(isTimeToDecide && this.isNotation(this.lines.map((it) => it.line)));
  }
}

const JSON_START = /^\s*\{\s*(?:"|$)/;
