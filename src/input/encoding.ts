import { bytesOf, GrowingBuffer, readableText, textOf } from './bytes.js';
import { type Invalid, invalid, type Position } from './diagnostic.js';
import type { Reading } from './reading.js';

export interface Decoded {
  readonly kind: 'text';
  readonly text: string;
}

/**
 * Decodes a part of an input that begins at `at`. Refuses a NUL byte, and bytes that are no text,
 * at their place. Without a reading, or in a strict one, only UTF-8 is text.
 */
export function decode(bytes: Uint8Array, at: Position, reading?: Reading): Decoded | Invalid {
  const text = textOf(bytes) ?? decodeOther(bytes, at, reading);
  if (text === undefined)
    return invalid(
      'format.encoding',
      positionOfFault(bytes, at),
      'this is not UTF-8 text',
      'save the file as UTF-8',
    );
  const nul = text.indexOf('\0');
  if (nul >= 0)
    return invalid(
      'format.encoding',
      positionOf(text, nul, at),
      'there is a NUL byte in the text',
      'this may be a binary file, or UTF-16: save it as UTF-8',
    );
  return { kind: 'text', text };
}

function decodeOther(bytes: Uint8Array, at: Position, reading?: Reading): string | undefined {
  if (reading === undefined || reading.isStrict) return undefined;
  const text = inWindows1252(bytes);
  if (text !== undefined) reading.note(at, 'this is text in Windows-1252');
  return text;
}

/** Where the first bytes stand that are not UTF-8. */
function positionOfFault(bytes: Uint8Array, start: Position): Position {
  const text = readableText(bytes);
  return positionOf(text, firstReplaced(text, bytes), start);
}

/**
 * The offset of the first U+FFFD that the decoder put in place of wrong bytes. The text may hold
 * others that were there before.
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

/** Not every configuration knows the name of the class as a type. */
type Decoder = InstanceType<typeof TextDecoder>;

const START: Position = { line: 1, column: 1 };

/** Gives bytes on in UTF-8, if they begin like a text in UTF-16. */
export async function* inUtf8(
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
  reading.note(START, 'this is UTF-16 text');
  return new TextDecoder(encoding);
}

/** Every text that we read begins with ASCII, so that every other byte is 0 in UTF-16. */
function utf16Of([a, b, c, d]: Uint8Array): 'utf-16le' | 'utf-16be' | undefined {
  if ((a === 0xff && b === 0xfe) || (a && b === 0 && c && d === 0)) return 'utf-16le';
  return (a === 0xfe && b === 0xff) || (a === 0 && b && c === 0 && d) ? 'utf-16be' : undefined;
}

/** What the bytes 80 to 9F stand for; those without a meaning stay control characters. */
const WINDOWS_1252 = '€\x81‚ƒ„…†‡ˆ‰Š‹Œ\x8dŽ\x8f\x90‘’“”•–—˜™š›œ\x9džŸ';

/** The text that bytes stand for in Windows-1252; undefined if that is no text either. */
function inWindows1252(bytes: Uint8Array): string | undefined {
  const text = Array.from(bytes, (it) =>
    it >= 0x80 && it < 0xa0 ? WINDOWS_1252[it - 0x80]! : String.fromCharCode(it),
  ).join('');
  return /[^\P{Cc}\t\n\f\r\v]/u.test(text) ? undefined : text;
}
