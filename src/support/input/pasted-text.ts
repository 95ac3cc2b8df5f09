import { withPlainSpaces } from '../text/lookalike.js';
import { GrowingBuffer, isSpace } from './bytes.js';
import { FENCE_NOTE, fenceIn } from './code-fence.js';
import { type Position, START } from './diagnostic.js';
import { positionOf } from './encoding/encoding.js';
import type { Reading } from './reading.js';

/** Strips quoting and code fences, preserving line numbers. */
export function withoutWrappers(whole: string, reading: Reading): string {
  if (reading.isStrict) return whole;
  let text = withoutColours(whole, START, reading);
  if (text.startsWith('>') && !/^[^>\n]/m.test(text)) {
    reading.note(START, 'ignored the quote marker >');
    text = text.replaceAll(/^> ?/gm, '');
  }
  if (/^\s*(?:```|~~~)/.test(text)) {
    reading.note(START, FENCE_NOTE);
    text = text.replaceAll(/^[ \t]*[`~].*/gm, (line) => (fenceIn(line) ? '' : line));
  }
  return dedent(text);
}

/** Replaces the no-break spaces and similar characters that web pages and slides leave behind. */
export function withoutSpecialSpaces(whole: string, reading: Reading): string {
  if (reading.isStrict) return whole;
  const noted = new Set<string>();
  return withPlainSpaces(whole, (offset, message) => {
    // Finding a position takes linear time, so it is done only once per kind of character.
    if (!noted.has(message)) reading.note(positionOf(whole, offset, START), message);
    noted.add(message);
  });
}

/** Strips ANSI colour codes. */
export function withoutColours(text: string, at: Position, reading: Reading): string {
  if (reading.isStrict || !text.includes('\x1b[')) return text;
  reading.note(at, 'ignored terminal colour codes');
  return text.replaceAll(/\x1b\[[\d;]*[A-Za-z]/g, '');
}

/** Removes the indentation that all lines share. */
function dedent(text: string): string {
  if (!/^[ \t]/.test(text) || /^\S/m.test(text)) return text;
  const margins = Array.from(text.matchAll(/^[ \t]+(?=\S)/gm), ([blanks]) => blanks.length);
  const least = margins.reduce((a, b) => Math.min(a, b), Number.POSITIVE_INFINITY);
  return Number.isFinite(least)
    ? text.replaceAll(new RegExp(`^[ \\t]{1,${least}}`, 'gm'), '')
    : text;
}

const [LINE_FEED, SPACE, BRACE, BACKTICK, TILDE] = [0x0a, 0x20, 0x7b, 0x60, 0x7e];

/**
 * Blanks out Markdown code fences around JSON. Text formats handle fences themselves. Expects every
 * line to end with a line feed.
 */
export async function* withoutFence(
  chunks: AsyncIterable<Uint8Array>,
  reading: Reading,
): AsyncGenerator<Uint8Array> {
  const head = new GrowingBuffer();
  let isFenced: boolean | undefined = reading.isStrict ? false : undefined;
  const blank = fenceEraser();
  for await (const chunk of chunks) {
    if (isFenced !== undefined) {
      yield isFenced ? blank(chunk) : chunk;
      continue;
    }
    head.add(chunk);
    isFenced = isFence(head.bytes);
    if (isFenced) reading.note(START, FENCE_NOTE);
    if (isFenced !== undefined) yield isFenced ? blank(head.bytes) : head.bytes;
  }
  if (isFenced === undefined) yield head.bytes;
}

/** Maximum number of bytes before the fenced content. */
const MAX_PREFIX_BYTES = 1000;

/** Whether the input is a code fence followed by JSON. Undefined if more input is needed. */
function isFence(bytes: Uint8Array): boolean | undefined {
  const first = bytes.findIndex((byte) => !isSpace(byte));
  if (first < 0) return bytes.length > MAX_PREFIX_BYTES ? false : undefined;
  const isTildes = bytes.subarray(first, first + 3).every((byte) => byte === TILDE);
  if (bytes[first] !== BACKTICK && !isTildes) return false;
  const end = bytes.indexOf(LINE_FEED, first);
  const next = end < 0 ? -1 : bytes.subarray(end).findIndex((byte) => !isSpace(byte));
  if (next < 0) return bytes.length > MAX_PREFIX_BYTES ? false : undefined;
  return bytes[end + next] === BRACE;
}

/** No line of JSON begins with a backtick or a tilde, not even inside a string. */
function fenceEraser(): (chunk: Uint8Array) => Uint8Array {
  let place: 'start' | 'fence' | 'text' = 'start';
  return (chunk) =>
    chunk.map((byte) => {
      if (byte === LINE_FEED) place = 'start';
      else if (place === 'start' && !isSpace(byte))
        place = byte === BACKTICK || byte === TILDE ? 'fence' : 'text';
      return place === 'fence' ? SPACE : byte;
    });
}
