import { bytesOf, GrowingBuffer, leadingSpaces } from './bytes.js';
import { type Diagnostic, diagnosticOf, START } from './diagnostic.js';
import { encodingOf, toUtf8 } from './encoding/encoding.js';
import { LineEndings, MAX_LINE_BYTES, tooLong } from './lines.js';
import { withoutFence } from './pasted-text.js';
import { Reading } from './reading.js';
import { type Recognized, recognize } from './recognition/recognize.js';

/** Bytes as they arrive. */
export type Chunks = AsyncIterable<Uint8Array> | Iterable<Uint8Array>;

/** What every reader takes: a string, bytes, or a stream of either. */
export type TextSource =
  string | Uint8Array | AsyncIterable<Uint8Array | string> | Iterable<Uint8Array | string>;

const BRACE = 0x7b;
const BACKSLASH = 0x5c;

const UTF8_BOM = Uint8Array.of(0xef, 0xbb, 0xbf);

/** Rich text begins with a brace, like JSON. */
const RICH_TEXT_MARK = bytesOf('{\\rtf');

/**
 * An open input whose format has been detected. The byte-order mark is removed and every line,
 * including the last, ends with a single line feed, so readers are platform-independent.
 */
export class Input implements AsyncIterable<Uint8Array> {
  constructor(
    /** The declared or inferred format, or undefined if it is unknown. */
    readonly format: Recognized | undefined,
    readonly isJson: boolean,
    /** An error that rules out every format. */
    readonly fault: Diagnostic | undefined,
    readonly head: Uint8Array,
    readonly rest: AsyncGenerator<Uint8Array>,
    readonly reading: Reading,
  ) {}

  async *[Symbol.asyncIterator](): AsyncGenerator<Uint8Array> {
    try {
      yield this.head;
      yield* this.rest;
    } finally {
      await this.close();
    }
  }

  /** The same input, for a caller that has found out more about its format. @internal */
  withFormat(format: Recognized | undefined): Input {
    return new Input(format, this.isJson, this.fault, this.head, this.rest, this.reading);
  }

  /** Stops reading and releases the source. */
  async close(): Promise<void> {
    await this.rest.return(undefined);
  }
}

/** Reads just enough of a source to detect its format. An open `Input` is returned unchanged. */
export function openInput(chunks: TextSource, reading = new Reading()): Promise<Input> {
  return openWith(recognize, chunks, reading);
}

/** Like `openInput`, but only tells JSON from text, which is much faster. @internal */
export function openWithoutFormat(chunks: TextSource): Promise<Input> {
  return openWith(() => undefined, chunks, new Reading());
}

async function openWith(
  formatOf: typeof recognize,
  chunks: TextSource,
  reading: Reading,
): Promise<Input> {
  if (chunks instanceof Input) return chunks;
  const rest = withoutFence(linesOf(chunks, reading), reading);
  const head = new GrowingBuffer();
  for (let wanted = 1; ; wanted = Math.min(2 * head.length, MAX_LINE_BYTES + 1)) {
    const isWhole = await fill(head, rest, wanted);
    const input = detectInput(formatOf, head.bytes, isWhole, rest, reading);
    if (input) return input;
  }
}

/** Converts a text to UTF-8 in which every line ends with a line feed. */
export async function* linesOf(chunks: TextSource, reading: Reading): AsyncGenerator<Uint8Array> {
  const lineEndings = new LineEndings();
  for await (const chunk of toUtf8(chunksOf(chunks), reading)) yield lineEndings.write(chunk);
  reading.lineEnd = lineEndings.original ?? reading.lineEnd;
  yield lineEndings.end();
}

async function* chunksOf(source: TextSource): AsyncGenerator<Uint8Array> {
  const isWhole = typeof source === 'string' || ArrayBuffer.isView(source);
  // A chunk may end in the middle of a surrogate pair.
  let half = '';
  for await (const chunk of isWhole ? [source] : source) {
    if (typeof chunk !== 'string') yield chunk;
    else {
      const text = half + chunk;
      half = /[\ud800-\udbff]/.test(text.slice(-1)) ? text.slice(-1) : '';
      yield bytesOf(text.slice(0, text.length - half.length));
    }
  }
  if (half !== '') yield bytesOf(half);
}

/** Reads until `head` has the wanted length. Returns true if the input ends first. */
async function fill(
  head: GrowingBuffer,
  rest: AsyncGenerator<Uint8Array>,
  wanted: number,
): Promise<boolean> {
  while (head.length < wanted) {
    const { value, done } = await rest.next();
    if (done) return true;
    head.add(value);
  }
  return false;
}

/** Creates an input from its first bytes. Returns undefined if detection needs more bytes. */
function detectInput(
  formatOf: typeof recognize,
  start: Uint8Array,
  isWhole: boolean,
  rest: AsyncGenerator<Uint8Array>,
  reading: Reading,
): Input | undefined {
  const refused = (fault: Diagnostic): Input =>
    new Input(undefined, false, fault, start, rest, reading);
  if (encodingOf(start) !== 'utf-8') return refused(UTF16);
  if (beginsWith(start, RICH_TEXT_MARK)) return refused(RICH_TEXT);
  const head = beginsWith(start, UTF8_BOM) ? start.subarray(UTF8_BOM.length) : start;
  const first = leadingSpaces(head);
  if (first === head.length && !isWhole)
    return start.length > MAX_LINE_BYTES ? refused(tooLong(START)) : undefined;
  // LaTeX may start with a brace too, as in `{\alpha}^0`.
  const isJson = head[first] === BRACE && head[first + 1] !== BACKSLASH;
  const format = formatOf(head, isJson, isWhole, reading.isStrict);
  return format === 'unclear'
    ? undefined
    : new Input(format, isJson, undefined, head, rest, reading);
}

const UTF16 = diagnosticOf(
  'format.encoding',
  START,
  'the input is UTF-16, not UTF-8',
  'save the file as UTF-8',
);

const RICH_TEXT = diagnosticOf(
  'format.syntax',
  START,
  'the input is rich text (RTF)',
  'save the file as plain text',
);

function beginsWith(bytes: Uint8Array, beginning: Uint8Array): boolean {
  return beginning.every((byte, i) => bytes[i] === byte);
}
