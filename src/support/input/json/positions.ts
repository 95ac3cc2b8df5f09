import type { Path } from '../../../kernel/model/model.js';
import { jsonIn } from '../../text/json.js';
import { leadingSpaces, readableText } from '../bytes.js';
import type { Position } from '../diagnostic.js';
import { LINE_FEED } from '../lines.js';
import { CLOSE_ARRAY, COLON, JsonScanner, OPEN_ARRAY, OPEN_OBJECT, QUOTE } from './scanner.js';

/** Maps a line and column in a JSON text to a position in the file that contains the text. */
export type Shift = (line: number, column: number) => Position;

/** The shift for a text that begins at `start`. */
export function startingAt(start: Position): Shift {
  return (line, column) => ({
    line: start.line + line - 1,
    column: line === 1 ? start.column + column - 1 : column,
  });
}

/**
 * Finds the value at `path` in valid JSON, or else its nearest parent. Each call scans the text,
 * because a table of all positions would take more memory than the values do.
 * @param pointer the JSON pointer of the whole text in its file
 */
export function positionAt(bytes: Uint8Array, path: Path, shift: Shift, pointer = ''): Position {
  let offset = leadingSpaces(bytes);
  let depth = 0;
  for (const key of path) {
    const child = childOffset(bytes, offset, String(key));
    if (child === undefined) break;
    offset = child;
    depth++;
  }

  const { line, column } = positionAfter(bytes.subarray(0, offset));
  return { ...shift(line, column), pointer: pointer + pointerOf(path.slice(0, depth)) };
}

/** Converts a path to a JSON pointer. */
export function pointerOf(path: Path): string {
  return path.map((key) => `/${String(key).replaceAll('~', '~0').replaceAll('/', '~1')}`).join('');
}

/** The position just after a text. Columns count UTF-16 code units. */
export function positionAfter(bytes: Uint8Array): Position {
  const lineStart = bytes.lastIndexOf(LINE_FEED) + 1;
  let line = 1;
  for (let i = 0; i < lineStart; i++) if (bytes[i] === LINE_FEED) line++;
  return { line, column: readableText(bytes.subarray(lineStart)).length + 1 };
}

/** The offset of an item or field of the value at `start`, or undefined if it has no such part. */
function childOffset(bytes: Uint8Array, start: number, key: string): number | undefined {
  if (bytes[start] === OPEN_ARRAY) return itemOffset(bytes, start, Number(key));
  return bytes[start] === OPEN_OBJECT ? fieldOffset(bytes, start, key) : undefined;
}

function itemOffset(bytes: Uint8Array, start: number, index: number): number | undefined {
  let count = 0;
  for (const separator of separatorsIn(bytes, start)) {
    if (count++ !== index) continue;
    const offset = offsetAfter(bytes, separator);
    return bytes[offset] === CLOSE_ARRAY ? undefined : offset;
  }
  return undefined;
}

function fieldOffset(bytes: Uint8Array, start: number, key: string): number | undefined {
  let previous = start;
  for (const separator of separatorsIn(bytes, start)) {
    if (bytes[separator] === COLON) {
      const writtenKey = readableText(bytes.subarray(previous + 1, separator));
      if (jsonIn(writtenKey) === key) return offsetAfter(bytes, separator);
    }
    previous = separator;
  }
  return undefined;
}

/** The offsets of the opening bracket at `start`, and of the commas and colons directly in it. */
function* separatorsIn(bytes: Uint8Array, start: number): Generator<number> {
  const scanner = new JsonScanner(1);
  let offset = scanner.next(bytes, start);
  while (offset < bytes.length && scanner.depth > 0) {
    if (bytes[offset] !== QUOTE) yield offset;
    offset = scanner.next(bytes, offset + 1);
  }
}

function offsetAfter(bytes: Uint8Array, separator: number): number {
  return separator + 1 + leadingSpaces(bytes.subarray(separator + 1));
}
