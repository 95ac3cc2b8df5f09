import { GrowingBuffer } from './bytes.js';
import {
  type Diagnostic,
  diagnosticOf,
  type Invalid,
  type Position,
  toInvalid,
} from './diagnostic.js';
import type { TextSpan } from './edited-text.js';

export const LINE_FEED = 0x0a;

/** Maximum size in bytes of one line of text or one JSON value. */
export const MAX_LINE_BYTES = 16 * 1024 * 1024;

export function tooLong(at: Position, limit = MAX_LINE_BYTES): Diagnostic {
  return diagnosticOf(
    'format.too-long',
    at,
    `the input exceeds the limit of ${limit} bytes here`,
    'check that this is the right file',
  );
}

/**
 * Receives one line, without its terminator, as a slice of a buffer that is valid only during the
 * call. Returning a result stops the reading.
 */
export type TakeLine<Result> = (
  bytes: Uint8Array,
  start: number,
  end: number,
  line: number,
  isKnown: boolean,
) => Result | undefined;

/** Splits an input into lines, numbered from `line`. */
export class LineSplitter<Result> {
  #line: number;
  readonly #rest = new GrowingBuffer();

  /**
   * `endOf` is a fast path that returns the end of the line at `start`, or −1 if it cannot tell.
   * `take` is called next, and is told whether the fast path succeeded.
   */
  constructor(
    readonly take: TakeLine<Result>,
    line = 1,
    readonly endOf: (bytes: Uint8Array, start: number) => number = () => -1,
  ) {
    this.#line = line;
  }

  write(chunk: Uint8Array): Result | Invalid | undefined {
    let start = 0;
    for (;;) {
      const known = this.#rest.length === 0 ? this.endOf(chunk, start) : -1;
      const end = known >= 0 ? known : chunk.indexOf(LINE_FEED, start);
      if (end < 0) break;
      const result = this.#takeLine(chunk, start, end, known >= 0);
      if (result) return result;
      this.#line++;
      start = end + 1;
    }
    this.#rest.add(chunk.subarray(start));
    return this.#rest.length > MAX_LINE_BYTES ? this.#tooLong() : undefined;
  }

  /** Counts lines that are not passed to `write`. */
  skip(lines: number): void {
    this.#line += lines;
  }

  #takeLine(
    chunk: Uint8Array,
    start: number,
    end: number,
    isKnown: boolean,
  ): Result | Invalid | undefined {
    if (this.#rest.length + end - start > MAX_LINE_BYTES) return this.#tooLong();
    if (this.#rest.length === 0) return this.take(chunk, start, end, this.#line, isKnown);
    const whole = this.#rest.take(chunk.subarray(start, end));
    return this.take(whole, 0, whole.length, this.#line, false);
  }

  #tooLong(): Invalid {
    return toInvalid(tooLong({ line: this.#line, column: 1 }));
  }
}

const CARRIAGE_RETURN = 0x0d;

/**
 * Normalises CR LF and CR to a line feed, and terminates the last line. This is safe because no
 * supported format allows a carriage return inside a line.
 */
export class LineEndings {
  /** The line ending with a carriage return that the input has used, if there is one. */
  original: '\r\n' | '\r' | undefined;
  #last = LINE_FEED;
  #isAfterReturn = false;

  /** Returns the same chunk, without copying, if it has no carriage return. */
  write(chunk: Uint8Array): Uint8Array {
    const isSplit = this.#isAfterReturn && chunk[0] === LINE_FEED;
    const rest = isSplit ? chunk.subarray(1) : chunk;
    if (chunk.length > 0) this.#isAfterReturn = chunk.at(-1) === CARRIAGE_RETURN;
    const first = rest.indexOf(CARRIAGE_RETURN);
    if (isSplit) this.original = '\r\n';
    if (first >= 0) this.original ??= rest[first + 1] === LINE_FEED ? '\r\n' : '\r';
    const text = first >= 0 ? normalizeNewlines(rest) : rest;
    this.#last = text.at(-1) ?? this.#last;
    return text;
  }

  /** Returns the final line feed if the input did not end with one. */
  end(): Uint8Array {
    return Uint8Array.from(this.#last === LINE_FEED ? [] : [LINE_FEED]);
  }
}

function normalizeNewlines(bytes: Uint8Array): Uint8Array {
  const text = new Uint8Array(bytes.length);
  let length = 0;
  for (let i = 0; i < bytes.length; i++) {
    const isEnd = bytes[i] === CARRIAGE_RETURN;
    if (isEnd && bytes[i + 1] === LINE_FEED) i++;
    text[length++] = isEnd ? LINE_FEED : bytes[i]!;
  }
  return text.subarray(0, length);
}

/** A non-empty line, without its comment or trailing white space. */
export interface TextLine {
  readonly text: string;
  /** The number of leading white-space characters. */
  readonly indent: number;
  readonly number: number;
  /** The text after `#`. */
  readonly comment?: string | undefined;
  /** The number of further lines of the file that were joined with this one. */
  readonly wraps?: number | undefined;
  /** Whether the line ended with a sign, which has moved to the start of the next line. */
  readonly isContinued?: boolean;
  /** If `text` is not what the file has, where the character at an offset comes from. */
  readonly typedAt?: ((offset: number) => TypedSpan) | undefined;
}

/** A part of a line of a file, and the text of that line. */
export interface TypedSpan extends TextSpan {
  readonly line: number;
  readonly typed: string;
}

/** The part of the file that the character at an offset of a line comes from. */
export function typedSpan(line: TextLine, from: number): TypedSpan {
  return line.typedAt?.(from) ?? { line: line.number, typed: line.text, from, to: from + 1 };
}

/** The position in the file of the character at an offset of a line. */
export function typedPosition(line: TextLine, offset: number): Position {
  const span = typedSpan(line, offset);
  return { line: span.line, column: span.from + 1 };
}

/** Strips the `#` comment from a line. Returns undefined if nothing remains. */
export function textLine(whole: string, number: number): TextLine | undefined {
  const hash = whole.indexOf('#');
  const text = (hash < 0 ? whole : whole.slice(0, hash)).trimEnd();
  if (text === '') return undefined;
  const comment = hash < 0 ? undefined : whole.slice(hash + 1);
  return { text, indent: text.length - text.trimStart().length, number, comment };
}

/** Turns a line's `%` comment into a `#` comment. */
export function withHashComment(line: string): string {
  return line.replace(/[#%]/, '#');
}
