import { bytesOf, GrowingBuffer, leadingSpaces } from './bytes.js';
import { type Diagnostic, diagnosticOf } from './diagnostic.js';
import { inUtf8 } from './encoding.js';
import { withoutFence } from './frame.js';
import { LineEndings, LONGEST, tooLong } from './lines.js';
import { Reading } from './reading.js';
import { type Recognized, recognize } from './recognize.js';

/** Bytes as they arrive. */
export type Chunks = AsyncIterable<Uint8Array> | Iterable<Uint8Array>;

/** What every reader takes: a string, bytes, or a stream of either. */
export type TextSource =
  | string
  | Uint8Array
  | AsyncIterable<Uint8Array | string>
  | Iterable<Uint8Array | string>;

const BRACE = 0x7b;

/** The byte-order marks of UTF-8 and, in both orders, of UTF-16. */
const UTF8_MARK = Uint8Array.of(0xef, 0xbb, 0xbf);
const UTF16_MARKS = [Uint8Array.of(0xff, 0xfe), Uint8Array.of(0xfe, 0xff)];

/** Rich text begins with a brace, like JSON. */
const RICH_TEXT_MARK = bytesOf('{\\rtf');

/**
 * A text from its beginning on, of which enough has arrived to tell its format. It has no
 * byte-order mark, and every line ends with one line feed, also the last: its readers need not know
 * on which system it was written.
 */
export class Input implements AsyncIterable<Uint8Array> {
  constructor(
    /** What it is, if it says so, or looks so; undefined if that is unknown. */
    readonly format: Recognized | undefined,
    readonly isJson: boolean,
    /** Why it cannot be in any format. */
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

  /** Reads no more of it. */
  async close(): Promise<void> {
    await this.rest.return(undefined);
  }
}

/** Reads as much of a text as it takes to tell its format. What is open already stays as it is. */
export async function openInput(chunks: TextSource, reading = new Reading()): Promise<Input> {
  if (chunks instanceof Input) return chunks;
  const rest = withoutFence(linesOf(chunks, reading), reading);
  const head = new GrowingBuffer();
  for (let wanted = 1; ; wanted = Math.min(2 * head.length, LONGEST + 1)) {
    const isWhole = await fill(head, rest, wanted);
    const input = begun(head.bytes, isWhole, rest, reading);
    if (input) return input;
  }
}

/** Converts a text to UTF-8 in which every line ends with a line feed. */
export async function* linesOf(chunks: TextSource, reading: Reading): AsyncGenerator<Uint8Array> {
  const endings = new LineEndings();
  for await (const chunk of inUtf8(chunksOf(chunks), reading)) yield endings.write(chunk);
  yield endings.end();
}

async function* chunksOf(source: TextSource): AsyncGenerator<Uint8Array> {
  const isWhole = typeof source === 'string' || ArrayBuffer.isView(source);
  // A piece of a string may end between the two halves of a character.
  let half = '';
  for await (const piece of isWhole ? [source] : source) {
    if (typeof piece !== 'string') yield piece;
    else {
      const text = half + piece;
      half = /[\ud800-\udbff]/.test(text.slice(-1)) ? text.slice(-1) : '';
      yield bytesOf(text.slice(0, text.length - half.length));
    }
  }
  if (half !== '') yield bytesOf(half);
}

/** Reads until there are as many bytes as wanted; says whether the text has ended before. */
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

/** The input that begins so; undefined if more of it is needed to tell what it is. */
function begun(
  start: Uint8Array,
  isWhole: boolean,
  rest: AsyncGenerator<Uint8Array>,
  reading: Reading,
): Input | undefined {
  const refused = (fault: Diagnostic): Input =>
    new Input(undefined, false, fault, start, rest, reading);
  if (UTF16_MARKS.some((mark) => beginsWith(start, mark))) return refused(UTF16);
  if (beginsWith(start, RICH_TEXT_MARK)) return refused(RICH_TEXT);
  const head = beginsWith(start, UTF8_MARK) ? start.subarray(UTF8_MARK.length) : start;
  const first = leadingSpaces(head);
  if (first === head.length && !isWhole)
    return start.length > LONGEST ? refused(tooLong(BEGINNING)) : undefined;
  const isJson = head[first] === BRACE;
  const format = recognize(head, isJson, isWhole, reading.isStrict);
  return format === 'unclear'
    ? undefined
    : new Input(format, isJson, undefined, head, rest, reading);
}

const BEGINNING = { line: 1, column: 1 } as const;

const UTF16 = diagnosticOf(
  'format.encoding',
  BEGINNING,
  'this is UTF-16 text',
  'save the file as UTF-8',
);

const RICH_TEXT = diagnosticOf(
  'format.syntax',
  BEGINNING,
  'this is rich text (RTF)',
  'save the file as plain text',
);

function beginsWith(bytes: Uint8Array, beginning: Uint8Array): boolean {
  return beginning.every((byte, i) => bytes[i] === byte);
}
