import { bisect } from '../collections/bisect.js';
import { bytesOf, GrowingBuffer, readableText, textOf } from './bytes.js';
import type { FixEdit } from './diagnostic.js';
import { utf16Of } from './encoding.js';

/**
 * Applies edits to a file, and keeps every other byte. New text gets the file's encoding, and the
 * line ending of the line that it is added to. Returns undefined if the encoding is a legacy one
 * and the new text is not ASCII, because the code page is only a guess.
 * @param edits in the order of the text, with positions in the text that readers see
 */
export function editedBytes(bytes: Uint8Array, edits: readonly FixEdit[]): Uint8Array | undefined {
  const encoding = encodingOf(bytes);
  const isLegacy = encoding === UTF8 && textOf(bytes) === undefined;
  if (isLegacy && edits.some(({ text }) => /\P{ASCII}/u.test(text))) {
    return undefined;
  }

  const lines = fileLines(bytes, encoding);
  const edited = new GrowingBuffer();
  let copied = 0;
  for (const edit of edits) {
    const { from, to, text } = spliceFor(edit, lines, encoding);
    edited.add(bytes.subarray(copied, from));
    edited.add(encoding.encode(text));
    copied = to;
  }
  edited.add(bytes.subarray(copied));
  return edited.bytes;
}

interface Encoding {
  /** The number of bytes in a code unit. */
  readonly width: number;
  readonly encode: (text: string) => Uint8Array;
  /** Keeps a byte order mark, and replaces invalid bytes with U+FFFD. */
  readonly decode: (bytes: Uint8Array) => string;
}

/** This serves for legacy encodings too, because fixes are searched in the same decoded text. */
const UTF8: Encoding = { width: 1, encode: bytesOf, decode: readableText };

function encodingOf(bytes: Uint8Array): Encoding {
  const name = utf16Of(bytes);
  if (name === undefined) {
    return UTF8;
  }

  const decoder = new TextDecoder(name, { ignoreBOM: true });
  const encode = (text: string): Uint8Array => {
    const units = new DataView(new ArrayBuffer(2 * text.length));
    for (let i = 0; i < text.length; i++) {
      units.setUint16(2 * i, text.charCodeAt(i), name === 'utf-16le');
    }
    return new Uint8Array(units.buffer);
  };
  return { width: 2, encode, decode: (part) => decoder.decode(part) };
}

interface FileLine {
  /** The offset of its first byte in the file. */
  readonly start: number;
  readonly content: Uint8Array;
  /** Empty for the last line. */
  readonly ending: string;
}

function fileLines(bytes: Uint8Array, { width, encode }: Encoding): readonly FileLine[] {
  const hasAt = (offset: number, part: Uint8Array): boolean =>
    part.every((byte, i) => bytes[offset + i] === byte);
  const endings = ['\r\n', '\r', '\n'].map((text) => ({ text, encoded: encode(text) }));
  const byteOrderMark = encode('\ufeff');

  const lines: FileLine[] = [];
  let start = hasAt(0, byteOrderMark) ? byteOrderMark.length : 0;
  for (let offset = start; offset < bytes.length; ) {
    const ending = endings.find(({ encoded }) => hasAt(offset, encoded));
    if (ending) {
      lines.push({ start, content: bytes.subarray(start, offset), ending: ending.text });
      start = offset + ending.encoded.length;
    }
    offset = ending ? start : offset + width;
  }
  return [...lines, { start, content: bytes.subarray(start), ending: '' }];
}

/** Finds the range of bytes that an edit replaces, and the text that goes there. */
function spliceFor(
  edit: FixEdit,
  lines: readonly FileLine[],
  encoding: Encoding,
): { readonly from: number; readonly to: number; readonly text: string } {
  const line = lines[edit.line - 1];
  const ending = line?.ending || lines.at(-2)?.ending || '\n';
  const newLines = edit.text.split(/\r\n?|\n/);

  // Readers add a final line ending if it is missing, so an edit can start after the last line.
  if (line === undefined) {
    const end = Math.max(...lines.map(({ start, content }) => start + content.length));
    const added = newLines.at(-1) === '' ? newLines.slice(0, -1) : newLines;
    return { from: end, to: end, text: ['', ...added].join(ending) };
  }

  const from = byteOffset(line, edit.column - 1, encoding);
  const to = byteOffset(line, edit.column - 1 + edit.length, encoding);
  return { from, to, text: newLines.join(ending) };
}

/** Returns the offset in the file after the first `count` UTF-16 code units of a line. */
function byteOffset({ start, content }: FileLine, count: number, { decode }: Encoding): number {
  const isBeyond = (index: number): boolean =>
    decode(content.subarray(0, index + 1)).length > count;
  return start + bisect(0, content.length, isBeyond);
}
