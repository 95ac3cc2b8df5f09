import { bytesOf, GrowingBuffer, isSpace } from '../../../support/input/bytes.js';
import { type Position, toInvalid } from '../../../support/input/diagnostic.js';
import { positionAfter } from '../../../support/input/json/positions.js';
import {
  CLOSE_ARRAY,
  CLOSE_OBJECT,
  COLON,
  COMMA,
  JsonScanner,
  OPEN_ARRAY,
} from '../../../support/input/json/scanner.js';
import { LINE_FEED, MAX_LINE_BYTES, tooLong } from '../../../support/input/lines.js';
import type { ReadResult } from '../step.js';

/** Receives the parts of a document. Returning a result stops the splitter. */
export interface DocumentParts {
  /** Called when the executions start. `header` is the text up to and including their bracket. */
  begin(header: HeaderText): ReadResult | undefined;
  /**
   * One element of the executions array. The bytes are valid only during the call, and are empty if
   * a comma has nothing before or after it.
   */
  element(bytes: Uint8Array, at: Position): ReadResult | undefined;
  /**
   * Called when the object closes. `header` is its text without the executions array's elements.
   */
  close(header: HeaderText): ReadResult | undefined;
  /** The first bytes after the object, at position `at`. The splitter reads no further. */
  rest(bytes: Uint8Array, at: Position): ReadResult | undefined;
}

/** A part of a document, with gaps. `shift` maps a line and column in it to the file. */
export interface HeaderText {
  readonly bytes: Uint8Array;
  readonly shift: (line: number, column: number) => Position;
}

/** What remains of a truncated input. */
export interface Unclosed {
  /** The header read so far. */
  readonly header: HeaderText;
  /** The element of the executions array in which the input ends, if any. */
  readonly element: { readonly bytes: Uint8Array; readonly at: Position } | undefined;
  /** Where the input ends, ignoring trailing whitespace and blank lines. */
  readonly end: Position;
}

/**
 * Splits a JSON object into its header and the elements of its "executions" array, in any key
 * order, so that the document need not fit in memory. It only finds the boundaries of the parts,
 * and leaves validation to a JSON parser. Call `write` for each chunk, and then `end`.
 */
export class DocumentSplitter {
  /**
   * The state is `elements` inside the executions array, and `header` before and after it. It is
   * `closed` after the object's last brace, and `rest` once the bytes after that are handed over.
   */
  #state: 'header' | 'elements' | 'closed' | 'rest' = 'header';
  /** Its depth is 1 in the object itself, and 2 directly in the executions array. */
  readonly #scanner = new JsonScanner(2);
  #line = 1;
  #column = 1;
  /** The key whose value is being read. */
  #key: unknown;
  #elementCount = 0;
  #inElement = false;
  #elementStart: Position = { line: 1, column: 1 };
  #contentEnd: Position = { line: 1, column: 1 };
  /** The current element's bytes from earlier chunks. */
  readonly #element = new GrowingBuffer();
  readonly #header = new GrowingBuffer();
  /** Where elements were cut out: the closing bracket's position in the header and in the file. */
  readonly #gaps: { readonly header: Position; readonly file: Position }[] = [];

  constructor(readonly parts: DocumentParts) {}

  write(chunk: Uint8Array): ReadResult | undefined {
    // Trailing whitespace is read separately, so that `#contentEnd` is the position before it.
    const length = lengthWithoutSpaces(chunk);
    const result = this.#write(chunk, 0, length);
    if (result || this.#state === 'rest') return result;
    if (length > 0) this.#contentEnd = this.position;
    return this.#write(chunk, length, chunk.length);
  }

  #write(chunk: Uint8Array, start: number, end: number): ReadResult | undefined {
    // The bytes before `from` are buffered or handed over, and those before `at` are scanned.
    let from = start;
    for (let at = start; at < end; ) {
      if (this.#state === 'closed') {
        this.#state = 'rest';
        return this.parts.rest(chunk.subarray(at), this.position);
      }
      if (this.#state === 'elements' && !this.#inElement) {
        at = this.#findElement(chunk, at, end);
        from = at;
      }

      const token = this.#scanner.next(chunk, at, end);
      this.#advance(chunk, at, token);
      if (token === end) break;

      const cut =
        this.#state === 'elements'
          ? this.#readElements(chunk, from, token)
          : this.#readHeader(chunk, from, token);
      if (typeof cut === 'object') return cut;
      from = cut ?? from;
      this.#column++;
      at = token + 1;
    }
    return this.#keep(chunk.subarray(from, end));
  }

  /** Buffers the part that continues past this chunk. */
  #keep(open: Uint8Array): ReadResult | undefined {
    const isHeader = this.#state === 'header';
    const buffer = isHeader ? this.#header : this.#element;
    buffer.add(open);
    return buffer.length > MAX_LINE_BYTES ? this.#tooLong(isHeader) : undefined;
  }

  /** Rejects an overlong part at its start, however the input is split into chunks. */
  #tooLong(isHeader: boolean): ReadResult {
    return toInvalid(tooLong(isHeader ? { line: 1, column: 1 } : this.#elementStart));
  }

  /** Returns what is still open at the end of the input, or undefined if the object was closed. */
  end(): Unclosed | undefined {
    if (this.#state === 'closed' || this.#state === 'rest') return undefined;
    const [header, end] = [this.#headerText(), this.#contentEnd];
    if (this.#state === 'header') return { header, element: undefined, end };
    return {
      header: closed(header),
      element: this.#inElement ? { bytes: this.#element.bytes, at: this.#elementStart } : undefined,
      end,
    };
  }

  get position(): Position {
    return { line: this.#line, column: this.#column };
  }

  /** Skips the white space before an element, and returns the offset after it. */
  #findElement(chunk: Uint8Array, start: number, end: number): number {
    let at = start;
    while (at < end && isSpace(chunk[at]!)) at++;
    this.#advance(chunk, start, at);
    this.#inElement = at < end;
    this.#elementStart = this.position;
    return at;
  }

  /**
   * Consumes the token at offset `i`. The bytes starting at `from` are not buffered yet. Returns
   * the new `from` when a part ends, or a result if reading must stop.
   */
  #readHeader(chunk: Uint8Array, from: number, i: number): ReadResult | number | undefined {
    const { depth } = this.#scanner;
    if (chunk[i] === COLON && depth === 1) this.#key = this.#scanner.lastString;
    if (chunk[i] === OPEN_ARRAY && depth === 2 && this.#key === 'executions')
      return this.#begin(chunk.subarray(from, i + 1)) ?? i + 1;
    return depth === 0 ? (this.#close(chunk.subarray(from, i + 1)) ?? i + 1) : undefined;
  }

  #begin(text: Uint8Array): ReadResult | undefined {
    this.#header.add(text);
    if (this.#header.length > MAX_LINE_BYTES) return this.#tooLong(true);
    this.#state = 'elements';
    this.#elementCount = 0;
    return this.parts.begin(this.#headerText());
  }

  #close(text: Uint8Array): ReadResult | undefined {
    this.#header.add(text);
    if (this.#header.length > MAX_LINE_BYTES) return this.#tooLong(true);
    this.#state = 'closed';
    return this.parts.close(this.#headerText());
  }

  /** Like `#readHeader`, for a token directly in the executions array. */
  #readElements(chunk: Uint8Array, from: number, i: number): ReadResult | number | undefined {
    const byte = chunk[i];
    // A stray brace belongs to its element, whose parser reports it.
    if (byte === CLOSE_OBJECT) this.#scanner.depth++;
    const endsElement = byte === COMMA || byte === CLOSE_ARRAY;
    return endsElement ? this.#endElement(byte, chunk.subarray(from, i), i) : undefined;
  }

  /** Ends an element at a comma or closing bracket. The bracket belongs to the header. */
  #endElement(byte: number, tail: Uint8Array, i: number): ReadResult | number {
    const text = this.#element.take(tail);
    if (text.length > MAX_LINE_BYTES) return this.#tooLong(false);
    const isEmptyList = byte === CLOSE_ARRAY && this.#elementCount === 0 && text.length === 0;
    const stop = isEmptyList ? undefined : this.parts.element(text, this.#elementStart);
    if (stop) return stop;
    this.#elementCount++;
    this.#inElement = false;
    if (byte === COMMA) return i + 1;
    this.#key = undefined;
    this.#state = 'header';
    this.#gaps.push({ header: positionAfter(this.#header.bytes), file: this.position });
    return i;
  }

  /** Columns count UTF-16 code units, as elsewhere. A four-byte UTF-8 sequence counts as two. */
  #advance(chunk: Uint8Array, start: number, end: number): void {
    for (let i = start; i < end; i++) {
      const byte = chunk[i]!;
      if (byte === LINE_FEED) {
        this.#line++;
        this.#column = 1;
      } else if ((byte & 0xc0) !== 0x80) this.#column += byte >= 0xf0 ? 2 : 1;
    }
  }

  #headerText(): HeaderText {
    const gaps = [...this.#gaps];
    return { bytes: this.#header.bytes, shift: (line, column) => shift(gaps, line, column) };
  }
}

function lengthWithoutSpaces(chunk: Uint8Array): number {
  let length = chunk.length;
  while (length > 0 && isSpace(chunk[length - 1]!)) length--;
  return length;
}

/** Closes a header that ends where its executions begin. */
export function closed(header: HeaderText): HeaderText {
  const whole = new GrowingBuffer();
  whole.add(header.bytes);
  return { ...header, bytes: whole.take(bytesOf(']}')) };
}

/** Maps a position in the header to the file, relative to the last gap before it. */
function shift(
  gaps: readonly { header: Position; file: Position }[],
  line: number,
  column: number,
): Position {
  const gap = gaps.findLast(
    ({ header }) => line > header.line || (line === header.line && column >= header.column),
  );
  if (gap === undefined) return { line, column };
  if (line === gap.header.line)
    return { line: gap.file.line, column: gap.file.column + column - gap.header.column };
  return { line: gap.file.line + line - gap.header.line, column };
}
