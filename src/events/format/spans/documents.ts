import { bytesOf, GrowingBuffer, isBlank, readableText } from '../../../input/bytes.js';
import { LINE_FEED } from '../../../input/lines.js';
import { cleanLine } from '../clean-line.js';

/** A document from its first bracket to its last, one that is cut off, or a line of other text. */
export interface ExportPart {
  readonly kind: 'document' | 'cut-off' | 'text';
  /** Its lines and columns are those of the file, from `line` on. */
  readonly text: Uint8Array;
  readonly line: number;
  /** The container that has written it. */
  readonly source: string | undefined;
  /** How many colons a document has outside of strings. */
  readonly colons?: number;
}

/**
 * Finds the documents in the output of programs, by their brackets. A document begins a line, and
 * may go on over many; other text, and the lines of other containers, may stand between them.
 */
export class ExportCutter {
  readonly #open = new Map<string | undefined, OpenDocument>();
  /** Buffers are used again: to make one takes longer than to read a short document. */
  readonly #spare: GrowingBuffer[] = [];
  #line = 0;
  /** How many bytes the open documents have. */
  size = 0;

  /** The line on which the oldest open document begins, or else the next one. */
  get line(): number {
    return this.#open.values().next().value?.line ?? this.#line + 1;
  }

  /** The parts that end with this line. Each is valid until the next one is asked for. */
  *take(written: Uint8Array): Generator<ExportPart> {
    const line = ++this.#line;
    const { text, source, offset } = cleaned(written);
    if (isBlank(text)) return;
    if (text[0] === BRACE && this.#open.get(source)?.takesValue === false)
      yield this.#close(source);
    const begun = this.#open.get(source);
    if (begun ? isProse(text) : text[0] !== BRACE && !BEGINNING.test(startOf(text, 200)))
      return yield { kind: 'text', text, line, source };
    const open = begun ?? new OpenDocument(line, this.#spare.pop());
    this.#open.set(source, open);
    this.size += open.add(text, line, offset);
    if (open.depth <= 0) yield this.#close(source);
  }

  /**
   * Takes at once the indented lines from `start` on that only continue a document, and returns
   * their length. An indented export has millions, and `take` is slow for each. The chunk must
   * have no colour codes.
   */
  takeIndented(chunk: Uint8Array, start: number): number {
    const open = this.#open.get(undefined);
    if (open?.next !== this.#line + 1) return 0;
    const length = open.addIndented(chunk, start);
    this.#line = open.next - 1;
    this.size += length;
    return length;
  }

  *end(): Generator<ExportPart> {
    for (const source of this.#open.keys()) yield this.#close(source);
  }

  #close(source: string | undefined): ExportPart {
    const { buffer, line, depth, beginnings, colons } = this.#open.get(source)!;
    this.#open.delete(source);
    this.size -= buffer.length;
    // What may have swallowed whole documents is not passed over.
    const kind = depth > 0 && beginnings <= 1 ? 'cut-off' : 'document';
    this.#spare.push(buffer);
    return { kind, text: buffer.take(NOTHING), line, source, colons };
  }
}

const DOCKER = [...bytesOf('{"log"')];
const NOTHING = new Uint8Array();
const BEGINNING = /^\s*(?:\{|\[\s*(?:[{[\]]|$)|$)/;
export const ESCAPE = 0x1b;
const [TAB, SPACE, BACKSLASH, BRACE] = [0x09, 0x20, 0x5c, 0x7b];

function startOf(text: Uint8Array, length: number): string {
  return readableText(text.subarray(0, length));
}

/** Whether a line begins with a word or a time, as no line of a document does. */
function isProse(text: Uint8Array): boolean {
  return (
    text[0]! > SPACE && /^(?!\[?(?:true|false|null))\[?(?:[a-z]|\d+[-/:])/i.test(startOf(text, 9))
  );
}

/** Most lines show by their first bytes that they have no prefix. */
function cleaned(line: Uint8Array) {
  const isBare =
    line[0]! <= SPACE || (line[0] === BRACE && !DOCKER.every((it, i) => line[i] === it));
  if (isBare && !line.includes(ESCAPE)) return { text: line, source: undefined, offset: 0 };
  const clean = cleanLine(readableText(line.subarray(0, -1)));
  return { ...clean, text: bytesOf(`${clean.text}\n`) };
}

const [OPENS, CLOSES, QUOTES, COLON] = [1, 2, 3, 4];
const SIGNS = new Uint8Array(256);
for (const [signs, meaning] of [
  ['{[', OPENS],
  ['}]', CLOSES],
  ['"\'`', QUOTES],
  [':', COLON],
] as const)
  for (const byte of bytesOf(signs)) SIGNS[byte] = meaning;
const BEFORE_VALUE = bytesOf(',:[');

class OpenDocument {
  depth = 0;
  colons = 0;
  /** How many of its lines begin with a brace. */
  beginnings = 0;
  /** Its last byte that is not a blank; of a string, the first quote. */
  #last = 0;
  /** The number of the line below its last one. */
  next: number;

  constructor(
    readonly line: number,
    readonly buffer = new GrowingBuffer(),
  ) {
    this.next = line;
  }

  /** Whether an object can come next. If not, a brace begins the next document. */
  get takesValue(): boolean {
    return BEFORE_VALUE.includes(this.#last);
  }

  /** Adds a line at its place, and returns how many bytes that takes. */
  add(text: Uint8Array, line: number, offset: number): number {
    const padding = '\n'.repeat(line - this.next) + ' '.repeat(offset);
    if (padding !== '') this.buffer.add(bytesOf(padding));
    this.buffer.add(text);
    this.next = line;
    if (text[0] === BRACE) this.beginnings++;
    this.#scan(text, 0, Number.NEGATIVE_INFINITY);
    return padding.length + text.length;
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
   * Counts the signs of the line at `start`, and returns its end. Returns `start` and counts
   * nothing if the line is incomplete, or leaves fewer than `leastDepth` brackets open.
   */
  #scan(text: Uint8Array, start: number, leastDepth: number): number {
    let { depth, colons } = this;
    let last = this.#last;
    let i = start;
    for (; i < text.length && text[i] !== LINE_FEED; i++) {
      const byte = text[i]!;
      if (byte <= SPACE) continue;
      last = byte;
      const sign = SIGNS[byte];
      if (sign === QUOTES) i = endOfString(text, i);
      else if (sign === COLON) colons++;
      else if (sign === OPENS) depth++;
      else if (sign === CLOSES) depth--;
    }
    if (i >= text.length || depth < leastDepth) return start;
    this.depth = depth;
    this.colons = colons;
    this.#last = last;
    this.next++;
    return i + 1;
  }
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
