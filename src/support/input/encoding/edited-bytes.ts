import { bytesOf, GrowingBuffer, textOf } from '../bytes.js';
import type { FixEdit } from '../diagnostic.js';
import { utf16Of } from './encoding.js';
import { typedParts, typedText } from './typed-text.js';
import { windows1252Bytes } from './windows-1252.js';

/**
 * Applies edits to a file, and keeps every other byte. New text gets the file's encoding, and the
 * line ending of the line that it is added to. Returns undefined if the file is in Windows-1252,
 * and the edited text cannot be written in that encoding.
 * @param edits in the order of the text, with positions in the text that readers see
 */
export function editedBytes(bytes: Uint8Array, edits: readonly FixEdit[]): Uint8Array | undefined {
  const utf16 = utf16Of(bytes);
  if (utf16 !== undefined) {
    return applyEdits(bytes, edits, utf16Encoding(utf16));
  }
  if (textOf(bytes) !== undefined) {
    return applyEdits(bytes, edits, UTF8);
  }

  // The code page may lack a character, and the edited line may be one that is read as UTF-8.
  const edited = applyEdits(bytes, edits, WINDOWS_1252);
  const intended = applyEdits(bytesOf(typedText(bytes)), edits, UTF8);
  return typedText(edited) === typedText(intended) ? edited : undefined;
}

function applyEdits(bytes: Uint8Array, edits: readonly FixEdit[], encoding: Encoding): Uint8Array {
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
  /** The number of bytes that the first `count` UTF-16 code units of a line take. */
  readonly prefixSize: (line: Uint8Array, count: number) => number;
}

const UTF8: Encoding = { width: 1, encode: bytesOf, prefixSize: typedPrefixSize };
const WINDOWS_1252: Encoding = { width: 1, encode: windows1252Bytes, prefixSize: typedPrefixSize };

function typedPrefixSize(line: Uint8Array, count: number): number {
  let size = 0;
  let left = count;
  for (const { text, isUtf8 } of typedParts(line)) {
    const prefix = text.slice(0, left);
    size += isUtf8 ? bytesOf(prefix).length : prefix.length;
    left -= prefix.length;
  }
  return size;
}

function utf16Encoding(name: 'utf-16le' | 'utf-16be'): Encoding {
  const encode = (text: string): Uint8Array => {
    const units = new DataView(new ArrayBuffer(2 * text.length));
    for (let i = 0; i < text.length; i++) {
      units.setUint16(2 * i, text.charCodeAt(i), name === 'utf-16le');
    }
    return new Uint8Array(units.buffer);
  };
  return { width: 2, encode, prefixSize: (line, count) => Math.min(2 * count, line.length) };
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
  const byteOrderMark = (width === 1 ? bytesOf : encode)('\ufeff');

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

  const from = line.start + encoding.prefixSize(line.content, edit.column - 1);
  const to = line.start + encoding.prefixSize(line.content, edit.column - 1 + edit.length);
  return { from, to, text: newLines.join(ending) };
}
