import { bytesOf, GrowingBuffer, readableText, textOf } from '../bytes.js';
import { type Invalid, invalid, type Position } from '../diagnostic.js';
import type { Reading } from '../reading.js';
import { windows1252Text } from './windows-1252.js';

export interface Decoded {
  readonly kind: 'text';
  readonly text: string;
}

/**
 * Decodes the part of an input that starts at `at`. Reports the position of a NUL byte or of
 * undecodable bytes. Falls back to Windows-1252 only if `reading` is lenient.
 */
export function decode(bytes: Uint8Array, at: Position, reading?: Reading): Decoded | Invalid {
  const text = textOf(bytes) ?? decodeOther(bytes, at, reading);
  if (text === undefined)
    return invalid(
      'format.encoding',
      positionOfFault(bytes, at),
      'the input is not valid UTF-8',
      'save the file as UTF-8',
    );
  const nul = text.indexOf('\0');
  if (nul >= 0)
    return invalid(
      'format.encoding',
      positionOf(text, nul, at),
      'the input contains a NUL byte',
      'check that this is a text file, and save it as UTF-8',
    );
  return { kind: 'text', text };
}

function decodeOther(bytes: Uint8Array, at: Position, reading?: Reading): string | undefined {
  if (reading === undefined || reading.isStrict) return undefined;
  const text = decodeWindows1252(bytes);
  if (text !== undefined) reading.note(at, 'decoded the input as Windows-1252');
  return text;
}

/** Finds the first bytes that are not valid UTF-8. */
function positionOfFault(bytes: Uint8Array, start: Position): Position {
  const text = readableText(bytes);
  return positionOf(text, firstReplaced(text, bytes), start);
}

/**
 * Finds the first U+FFFD that the decoder substituted for invalid bytes, skipping any that were
 * already in the input.
 */
function firstReplaced(text: string, bytes: Uint8Array): number {
  let offset = text.indexOf('\ufffd');
  let byte = bytesOf(text.slice(0, offset)).length;
  while (bytes[byte] === 0xef && bytes[byte + 1] === 0xbf && bytes[byte + 2] === 0xbd) {
    const next = text.indexOf('\ufffd', offset + 1);
    byte += bytesOf(text.slice(offset, next)).length;
    offset = next;
  }
  return offset;
}

/** The position of `text[offset]`, if the text begins at `start`. */
export function positionOf(text: string, offset: number, start: Position): Position {
  const before = text.slice(0, offset);
  const breaks = before.split('\n').length - 1;
  if (breaks === 0) return { ...start, column: start.column + before.length };
  return { ...start, line: start.line + breaks, column: before.length - before.lastIndexOf('\n') };
}

/** `TextDecoder` is not available as a type under every tsconfig. */
type Decoder = InstanceType<typeof TextDecoder>;

const START: Position = { line: 1, column: 1 };

/** Transcodes UTF-16 input to UTF-8, and passes other input through. */
export async function* toUtf8(
  chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
  reading: Reading,
): AsyncGenerator<Uint8Array> {
  if (reading.isStrict) return yield* chunks;
  const head = new GrowingBuffer();
  let decoder: Decoder | undefined;
  let isKnown = false;
  for await (const chunk of chunks) {
    if (!isKnown) head.add(chunk);
    if (head.length < 4) continue;
    if (!isKnown) decoder = decoderOf(head.bytes, reading);
    const bytes = isKnown ? chunk : head.bytes;
    isKnown = true;
    yield decoder === undefined ? bytes : bytesOf(decoder.decode(bytes, { stream: true }));
  }
  if (!isKnown) yield head.bytes;
}

function decoderOf(bytes: Uint8Array, reading: Reading): Decoder | undefined {
  const encoding = utf16Of(bytes);
  if (encoding === undefined) return undefined;
  reading.note(START, 'decoded the input as UTF-16');
  return new TextDecoder(encoding);
}

/** Every supported format starts with ASCII, so in UTF-16 every other byte is 0. */
export function utf16Of([a, b, c, d]: Uint8Array): 'utf-16le' | 'utf-16be' | undefined {
  if ((a === 0xff && b === 0xfe) || (a && b === 0 && c && d === 0)) return 'utf-16le';
  return (a === 0xfe && b === 0xff) || (a === 0 && b && c === 0 && d) ? 'utf-16be' : undefined;
}

/** Whether bytes start with the byte-order mark of UTF-32, or with four ASCII characters in it. */
export function isUtf32(bytes: Uint8Array): boolean {
  return UTF32_START.test(String.fromCharCode(...bytes.subarray(0, 16)));
}

const UTF32_START =
  /^(?:\xff\xfe\0\0|\0\0\xfe\xff|(?:[\t\n\r -~]\0\0\0){4}|(?:\0\0\0[\t\n\r -~]){4})/;

/** Decodes Windows-1252. Returns undefined if the result looks like binary data. */
function decodeWindows1252(bytes: Uint8Array): string | undefined {
  const text = windows1252Text(bytes);
  return /[^\P{Cc}\t\n\f\r\v]/u.test(text) ? undefined : text;
}
