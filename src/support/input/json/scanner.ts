import { jsonIn } from '../../text/json.js';

export const QUOTE = 0x22;
export const COMMA = 0x2c;
export const COLON = 0x3a;
export const OPEN_ARRAY = 0x5b;
export const CLOSE_ARRAY = 0x5d;
export const CLOSE_OBJECT = 0x7d;
export const OPEN_OBJECT = 0x7b;
const BACKSLASH = 0x5c;

/** No key or name that a reader looks for is longer, even if each character is escaped. */
const MAX_STRING_LENGTH = 256;

/**
 * Follows the structure of JSON through a stream of bytes, in constant memory. It counts brackets
 * and skips strings, but validates nothing, so that a parser can report any damage.
 */
export class JsonScanner {
  /** The number of brackets that are open after the last token. */
  depth = 0;
  #isInString = false;
  #isEscaped = false;
  #writtenString = '';

  /** @param maxDepth tokens inside more brackets are skipped, and a bracket is inside itself */
  constructor(readonly maxDepth: number) {}

  /** The last string directly in the outermost value, such as a key. Undefined if it is invalid. */
  get lastString(): unknown {
    return jsonIn(`"${this.#writtenString}"`);
  }

  /**
   * Returns the offset of the next token, which is a bracket, a comma, a colon, or the quote that
   * ends a string. Returns `end` if there is none, and can then continue with the next chunk.
   */
  next(bytes: Uint8Array, start: number, end = bytes.length): number {
    for (let index = start; index < end; index++) {
      const byte = bytes[index];
      let level = this.depth;
      if (this.#isInString || byte === QUOTE) {
        index = this.#endOfString(bytes, index, end);
      } else if (byte === OPEN_OBJECT || byte === OPEN_ARRAY) {
        level = ++this.depth;
      } else if (byte === CLOSE_OBJECT || byte === CLOSE_ARRAY) {
        this.depth--;
      } else if (byte !== COMMA && byte !== COLON) {
        continue;
      }

      if (level <= this.maxDepth) {
        return index;
      }
    }
    return end;
  }

  /**
   * Reads a string from its opening quote, or the rest of one from the start of a chunk. Returns
   * the offset of the closing quote, or `end` if the string continues in the next chunk.
   */
  #endOfString(bytes: Uint8Array, offset: number, end: number): number {
    const isNew = !this.#isInString;
    const start = isNew ? offset + 1 : offset;
    let index = this.#isEscaped ? start + 1 : start;
    while (index < end && bytes[index] !== QUOTE) {
      index += bytes[index] === BACKSLASH ? 2 : 1;
    }
    this.#isInString = index >= end;
    this.#isEscaped = index > end;

    const stop = Math.min(index, end);
    if (this.depth === 1) {
      const written = bytes.subarray(start, Math.min(stop, start + MAX_STRING_LENGTH));
      const before = isNew ? '' : this.#writtenString.slice(0, MAX_STRING_LENGTH);
      this.#writtenString = before + String.fromCharCode(...written);
    }
    return stop;
  }
}
