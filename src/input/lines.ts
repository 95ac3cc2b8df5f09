import { GrowingBuffer } from './bytes.js';
import {
  type Diagnostic,
  diagnosticOf,
  type Invalid,
  type Position,
  refused,
} from './diagnostic.js';

export const LINE_FEED = 0x0a;

/** One line of text, or one value in a JSON document, may have this many bytes. */
export const LONGEST = 16 * 1024 * 1024;

export function tooLong(at: Position, limit = LONGEST): Diagnostic {
  return diagnosticOf(
    'format.too-long',
    at,
    `there are more than ${limit} bytes here`,
    'is this the right file?',
  );
}

/**
 * Takes one line, without its end, as a part of a buffer that is valid only during the call.
 * Returns something to stop.
 */
export type TakeLine<Result> = (
  bytes: Uint8Array,
  start: number,
  end: number,
  line: number,
  isKnown: boolean,
) => Result | undefined;

/** Cuts the text of an input into lines, which are numbered from `line` on. */
export class LineCutter<Result> {
  #line: number;
  readonly #rest = new GrowingBuffer();

  /**
   * `endOf` may know where the line ends that begins at `start`, without a search, or return −1.
   * `take` is called next, and is told whether it did.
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
    return this.#rest.length > LONGEST ? this.#refuse() : undefined;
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
    if (this.#rest.length + end - start > LONGEST) return this.#refuse();
    if (this.#rest.length === 0) return this.take(chunk, start, end, this.#line, isKnown);
    const whole = this.#rest.take(chunk.subarray(start, end));
    return this.take(whole, 0, whole.length, this.#line, false);
  }

  #refuse(): Invalid {
    return refused(tooLong({ line: this.#line, column: 1 }));
  }
}

const RETURN = 0x0d;

/**
 * Gives every line of a text the same end, one line feed, whichever system it was written on (CR LF
 * on Windows, CR on old Macs). The last line gets one too. No format of ours has a carriage return
 * inside a line, so that nothing else changes.
 */
export class LineEndings {
  #last = LINE_FEED;
  #isAfterReturn = false;

  /** The chunk itself, unless it has a carriage return. */
  write(chunk: Uint8Array): Uint8Array {
    const isSplit = this.#isAfterReturn && chunk[0] === LINE_FEED;
    const rest = isSplit ? chunk.subarray(1) : chunk;
    if (chunk.length > 0) this.#isAfterReturn = chunk.at(-1) === RETURN;
    const text = rest.includes(RETURN) ? unified(rest) : rest;
    this.#last = text.at(-1) ?? this.#last;
    return text;
  }

  /** What is missing at the end of the text. */
  end(): Uint8Array {
    return Uint8Array.from(this.#last === LINE_FEED ? [] : [LINE_FEED]);
  }
}

function unified(bytes: Uint8Array): Uint8Array {
  const text = new Uint8Array(bytes.length);
  let length = 0;
  for (let i = 0; i < bytes.length; i++) {
    const isEnd = bytes[i] === RETURN;
    if (isEnd && bytes[i + 1] === LINE_FEED) i++;
    text[length++] = isEnd ? LINE_FEED : bytes[i]!;
  }
  return text.subarray(0, length);
}

/** A line of text without its comment and the blanks at its end. It is not empty. */
export interface TextLine {
  readonly text: string;
  /** How many blanks stand at its beginning. */
  readonly indent: number;
  readonly number: number;
  /** What stands after `#`. */
  readonly comment?: string | undefined;
  /** If the line was wrapped: where each of the following lines begins in `text`. */
  readonly wraps?: readonly LineWrap[] | undefined;
}

/** From offset `start` on, a joined line holds the next line of the file, without its indent. */
interface LineWrap {
  readonly start: number;
  readonly indent: number;
}

/** Converts a position in a joined line to the position in the file. */
export function unwrapped({ wraps = [] }: TextLine, at: Position): Position {
  const i = wraps.findLastIndex(({ start }) => start < at.column);
  const wrap = wraps[i];
  return wrap ? { line: at.line + i + 1, column: at.column - wrap.start + wrap.indent } : at;
}

/** Removes the comment, from `#` on; undefined if nothing else is in the line. */
export function textLine(whole: string, number: number): TextLine | undefined {
  const hash = whole.indexOf('#');
  const text = (hash < 0 ? whole : whole.slice(0, hash)).trimEnd();
  if (text === '') return undefined;
  const comment = hash < 0 ? undefined : whole.slice(hash + 1);
  return { text, indent: text.length - text.trimStart().length, number, comment };
}
