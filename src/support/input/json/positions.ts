import type { Path } from '../../../kernel/model/model.js';
import { jsonIn } from '../../text/json.js';
import { leadingSpaces, readableText } from '../bytes.js';
import { type Position, START } from '../diagnostic.js';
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

/** Converts a path to a JSON pointer. */
export function pointerOf(path: Path): string {
  return path.map((key) => `/${String(key).replaceAll('~', '~0').replaceAll('/', '~1')}`).join('');
}

/** The position after UTF-8 text that begins at `start`. Columns count UTF-16 code units. */
export function positionAfter(bytes: Uint8Array, start: Position = START): Position {
  let { line, column } = start;
  for (let i = 0; i < bytes.length; i++) {
    const byte = bytes[i] ?? 0;
    if (byte === LINE_FEED) {
      line++;
      column = 1;
    } else if ((byte & 0xc0) !== 0x80) {
      column += byte >= 0xf0 ? 2 : 1;
    }
  }
  return { line, column };
}

/** The number of bytes between two remembered positions. */
const BLOCK_SIZE = 1024;

/**
 * Finds values in valid JSON. A table of all positions would take more memory than the values do,
 * so it scans only the arrays and objects that a path leads through, and each of them once.
 */
export class JsonPositions {
  /** The separators of each array or object that has been scanned, by its offset. */
  readonly #separators = new Map<number, readonly number[]>();
  readonly #blockStarts: Position[] = [START];

  /** @param pointer the JSON pointer of the whole text in its file */
  constructor(
    readonly bytes: Uint8Array,
    readonly shift: Shift,
    readonly pointer = '',
  ) {}

  /** The position of the value at `path`, or else of its nearest parent. */
  at(path: Path): Position {
    let offset = leadingSpaces(this.bytes);
    let depth = 0;
    for (const key of path) {
      const child = this.#childOffset(offset, String(key));
      if (child === undefined) break;
      offset = child;
      depth++;
    }

    const { line, column } = this.#positionOf(offset);
    return { ...this.shift(line, column), pointer: this.pointer + pointerOf(path.slice(0, depth)) };
  }

  /** The offset of an item or field of the value at `start`, if it has that part. */
  #childOffset(start: number, key: string): number | undefined {
    const { bytes } = this;
    if (bytes[start] !== OPEN_ARRAY && bytes[start] !== OPEN_OBJECT) return undefined;
    const separators = this.#separators.get(start) ?? separatorsIn(bytes, start);
    this.#separators.set(start, separators);

    const isAfterKey = (offset: number, index: number): boolean =>
      bytes[offset] === COLON &&
      jsonIn(readableText(bytes.subarray((separators[index - 1] ?? start) + 1, offset))) === key;
    const before =
      bytes[start] === OPEN_ARRAY ? separators[Number(key)] : separators.find(isAfterKey);
    if (before === undefined) return undefined;

    const offset = before + 1 + leadingSpaces(bytes.subarray(before + 1));
    return bytes[offset] === CLOSE_ARRAY ? undefined : offset;
  }

  #positionOf(offset: number): Position {
    const starts = this.#blockStarts;
    const block = Math.floor(offset / BLOCK_SIZE);
    for (let next = starts.length; next <= block; next++) {
      const previous = this.bytes.subarray((next - 1) * BLOCK_SIZE, next * BLOCK_SIZE);
      starts.push(positionAfter(previous, starts.at(-1)));
    }
    return positionAfter(this.bytes.subarray(block * BLOCK_SIZE, offset), starts[block]);
  }
}

/** The offsets of the opening bracket at `start`, and of the commas and colons directly in it. */
function separatorsIn(bytes: Uint8Array, start: number): readonly number[] {
  const scanner = new JsonScanner(1);
  const separators: number[] = [];
  let offset = scanner.next(bytes, start);
  while (offset < bytes.length && scanner.depth > 0) {
    if (bytes[offset] !== QUOTE) separators.push(offset);
    offset = scanner.next(bytes, offset + 1);
  }
  return separators;
}
