import { bytesOf, GrowingBuffer, isBlank, readableText } from '../../../../support/input/bytes.js';
import { cleanLine } from '../../../../support/input/clean-line.js';
import { LINE_FEED } from '../../../../support/input/lines.js';

/** A complete document, a truncated document, or a line of other text. */
export interface ExportPart {
  readonly kind: 'document' | 'cut-off' | 'text';
  /** Lines and columns in this text match those in the file, starting at `line` and `column`. */
  readonly text: Uint8Array;
  readonly line: number;
  readonly column: number;
  /** The container that wrote this part. */
  readonly source: string | undefined;
  /** The number of colons in a document, outside strings. */
  readonly colons?: number;
}

/**
 * Finds the documents (top-level JSON values, or objects as Node prints them) in a program's output
 * by matching brackets. A document starts at the beginning of a line, after a logger's prefix, or
 * right after another document, and may span many lines. Other text, and lines from other
 * containers, may appear in between.
 *
 * Pass each line, with its line feed, to `take` (or `takeIndented`), and then call `end`.
 */
export class ExportSplitter {
  /** Each container's unfinished document. Lines that name no container have the key undefined. */
  readonly #open = new Map<string | undefined, OpenDocument>();
  /** Buffers are reused, because allocating one takes longer than reading a short document. */
  readonly #spare: GrowingBuffer[] = [];
  #line = 0;
  /** The total size of the open documents, in bytes. */
  size = 0;

  /** The line on which the oldest open document begins, or the next line if none is open. */
  get line(): number {
    return this.#open.values().next().value?.line ?? this.#line + 1;
  }

  /** Yields the parts that end on this line. Each is valid only until the next is requested. */
  *take(written: Uint8Array): Generator<ExportPart> {
    const line = ++this.#line;
    const { text, source, offset } = cleaned(written);
    if (isBlank(text)) return;
    const pending = this.#open.get(source);
    const isText = pending
      ? isProse(text)
      : text[0] !== BRACE && !DOCUMENT_START.test(startOf(text, 200));
    // A line of text may still hold a document after a logger's prefix.
    const prefix = isText ? loggerPrefix(text) : 0;
    if (prefix === undefined) return yield { kind: 'text', text, line, column: 1, source };
    // A new document starts here, so the pending one will never be finished.
    if (pending && (isText || (text[0] === BRACE && !pending.expectsValue)))
      yield this.#close(source);
    yield* this.#add(text.subarray(prefix), source, offset + prefix);
  }

  /** Adds the current line from column `offset` on. It may hold several documents. */
  *#add(text: Uint8Array, source: string | undefined, offset: number): Generator<ExportPart> {
    for (let [rest, column, indent] = [text, 1, offset]; rest.length > 0; indent = 0) {
      const open =
        this.#open.get(source) ?? new OpenDocument(this.#line, column, this.#spare.pop());
      this.#open.set(source, open);
      const before = open.buffer.length;
      const taken = open.add(rest, this.#line, indent);
      this.size += open.buffer.length - before;
      if (taken < rest.length) column += indent + readableText(rest.subarray(0, taken)).length;
      rest = rest.subarray(taken);
      if (open.depth <= 0) yield this.#close(source);
    }
  }

  /**
   * Consumes in bulk the indented lines from `start` that only continue a document, and returns
   * their length. An indented export has millions of these, which is too many for `take`. The chunk
   * must not contain colour codes.
   */
  takeIndented(chunk: Uint8Array, start: number): number {
    const open = this.#open.get(undefined);
    if (open?.nextLine !== this.#line + 1) return 0;
    const length = open.addIndented(chunk, start);
    this.#line = open.nextLine - 1;
    this.size += length;
    return length;
  }

  *end(): Generator<ExportPart> {
    for (const source of this.#open.keys()) yield this.#close(source);
  }

  #close(source: string | undefined): ExportPart {
    const { buffer, line, column, depth, linesStartingWithBrace, colons } = this.#open.get(source)!;
    this.#open.delete(source);
    this.size -= buffer.length;
    // A fragment that may have swallowed whole documents is not skipped.
    const kind = depth > 0 && linesStartingWithBrace <= 1 ? 'cut-off' : 'document';
    this.#spare.push(buffer);
    return { kind, text: buffer.take(NO_BYTES), line, column, source, colons };
  }
}

/** How a record in Docker's JSON log begins. */
const DOCKER = [...bytesOf('{"log"')];
/** How a document in the OpenTelemetry Protocol (OTLP) format begins. */
const OTLP = [...bytesOf('{"resource')];
const NO_BYTES = new Uint8Array();
const DOCUMENT_START = /^\s*(?:\{|\[\s*(?:[{[\]]|$)|$)/;
export const ESCAPE = 0x1b;
const [TAB, SPACE, BACKSLASH, BRACE] = [0x09, 0x20, 0x5c, 0x7b];

function startOf(text: Uint8Array, length: number): string {
  return readableText(text.subarray(0, length));
}

/** The length in bytes of the text before a logged OTLP document, if the line has one. */
function loggerPrefix(text: Uint8Array): number | undefined {
  for (let i = text.indexOf(BRACE); i >= 0; i = text.indexOf(BRACE, i + 1))
    if (OTLP.every((byte, k) => text[i + k] === byte))
      // The first 10 characters are `OTLP`, so the key is "resource" or "resourceSpans".
      return /^.{10}(?:Spans)?": ?[[{]/.test(startOf(text.subarray(i), 20)) ? i : undefined;
  return undefined;
}

/** Whether a line begins with a word or a time, which rules out a document line. */
function isProse(text: Uint8Array): boolean {
  return (
    text[0]! > SPACE && /^(?!\[?(?:true|false|null))\[?(?:[a-z]|\d+[-/:])/i.test(startOf(text, 9))
  );
}

/**
 * Removes a line's container prefix and colour codes. For most lines, the first few bytes show that
 * there is no prefix.
 */
function cleaned(line: Uint8Array) {
  const isBare =
    line[0]! <= SPACE || (line[0] === BRACE && !DOCKER.every((it, i) => line[i] === it));
  if (isBare && !line.includes(ESCAPE)) return { text: line, source: undefined, offset: 0 };
  const clean = cleanLine(readableText(line.subarray(0, -1)));
  return { ...clean, text: bytesOf(`${clean.text}\n`) };
}

const [OPENS, CLOSES, QUOTES, COLON] = [1, 2, 3, 4];
const BYTE_CLASSES = new Uint8Array(256);
for (const [characters, meaning] of [
  ['{[', OPENS],
  ['}]', CLOSES],
  ['"\'`', QUOTES],
  [':', COLON],
] as const)
  for (const byte of bytesOf(characters)) BYTE_CLASSES[byte] = meaning;
/** How each byte changes the bracket depth: by 1, −1 or 0. */
const NESTING = Int8Array.from(
  BYTE_CLASSES,
  (byteClass) => Number(byteClass === OPENS) - Number(byteClass === CLOSES),
);
const BEFORE_VALUE = bytesOf(',:[');

/** A document that is still being read. It is complete once `depth` returns to 0. */
class OpenDocument {
  depth = 0;
  colons = 0;
  /** The number of lines that begin with a brace. */
  linesStartingWithBrace = 0;
  /** The last non-whitespace byte, or the opening quote if that byte ends a string. */
  #last = 0;
  /** The number of the line after the document's last line. */
  nextLine: number;

  constructor(
    readonly line: number,
    readonly column: number,
    readonly buffer = new GrowingBuffer(),
  ) {
    this.nextLine = line;
  }

  /** Whether an object can come next. If not, a brace begins the next document. */
  get expectsValue(): boolean {
    return BEFORE_VALUE.includes(this.#last);
  }

  /** Adds a line, up to the next document if one follows. Returns the number of bytes taken. */
  add(text: Uint8Array, line: number, offset: number): number {
    // Whitespace replaces skipped lines and prefixes, so that positions match the file.
    const padding = '\n'.repeat(line - this.nextLine) + ' '.repeat(offset);
    if (padding !== '') this.buffer.add(bytesOf(padding));
    this.nextLine = line;
    if (text[0] === BRACE) this.linesStartingWithBrace++;
    const end = this.#scan(text, 0, Number.NEGATIVE_INFINITY) || text.length;
    this.buffer.add(text.subarray(0, end));
    return end;
  }

  addIndented(chunk: Uint8Array, start: number): number {
    let end = start;
    while (chunk[end] === SPACE || chunk[end] === TAB) {
      const next = this.#scan(chunk, end, 1);
      if (next === end) break;
      end = next;
    }
    this.buffer.add(chunk.subarray(start, end));
    return end - start;
  }

  /**
   * Counts the brackets and colons in the line at `start`, and returns the line's end or the start
   * of the next document. Returns `start` and counts nothing if the line is incomplete, or leaves
   * fewer than `minDepth` brackets open.
   */
  #scan(text: Uint8Array, start: number, minDepth: number): number {
    let { depth, colons } = this;
    let last = this.#last;
    let i = start;
    for (; i < text.length && text[i] !== LINE_FEED; i++) {
      const byte = text[i]!;
      if (byte <= SPACE) continue;
      if (startsNextDocument(depth, last, byte)) break;
      last = byte;
      const byteClass = BYTE_CLASSES[byte];
      if (byteClass === QUOTES) i = endOfString(text, i);
      else if (byteClass === COLON) colons++;
      else depth += NESTING[byte]!;
    }
    if (i >= text.length || depth < minDepth) return start;
    this.depth = depth;
    this.colons = colons;
    this.#last = last;
    this.nextLine++;
    return text[i] === LINE_FEED ? i + 1 : i;
  }
}

function startsNextDocument(depth: number, last: number, byte: number): boolean {
  return depth === 0 && byte === BRACE && BYTE_CLASSES[last] === CLOSES;
}

/** The closing quote, or else the last byte before the end of the line. */
function endOfString(text: Uint8Array, start: number): number {
  const quote = text[start];
  for (let i = start + 1; i < text.length; i++) {
    const byte = text[i];
    if (byte === quote) return i;
    if (byte === LINE_FEED) return i - 1;
    if (byte === BACKSLASH && text[i + 1] !== LINE_FEED) i++;
  }
  return text.length;
}
