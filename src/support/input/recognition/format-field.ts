import { jsonIn } from '../../text/json.js';

const QUOTE = 0x22;
const COMMA = 0x2c;
const COLON = 0x3a;
const OPEN_ARRAY = 0x5b;
const BACKSLASH = 0x5c;
const CLOSE_ARRAY = 0x5d;
const OPEN_OBJECT = 0x7b;
const CLOSE_OBJECT = 0x7d;

/** No format has a longer name, even if each of its characters is escaped. */
const MAX_STRING_LENGTH = 256;

/**
 * Finds the field `format` of the outermost object in a stream of JSON, in constant memory. It does
 * not validate, so a damaged document is still recognised, and its reader reports the damage.
 */
export class FormatField {
  /** The field's value, once it is known. */
  value: unknown;
  /** Whether the field or the end of the object has been reached. */
  hasEnded = false;

  #depth = 0;
  #isInString = false;
  #isEscaped = false;
  #isAtValue = false;
  /** The start of the last string in the outermost object, as it is written. */
  #string = '';

  write(chunk: Uint8Array): void {
    for (let index = 0; index < chunk.length && !this.hasEnded; index++) {
      const byte = chunk[index]!;
      if (this.#depth > 1) {
        index = this.#skipNested(chunk, index);
      } else if (this.#isInString) {
        this.#readString(byte);
      } else {
        this.#readStructure(byte);
      }
    }
  }

  /**
   * Skips the rest of an inner array or object, and returns the last index that it has read. Nearly
   * all of a large document passes through this loop, so it keeps its state in local variables.
   */
  #skipNested(chunk: Uint8Array, start: number): number {
    let depth = this.#depth;
    let isInString = this.#isInString;
    let index = this.#isEscaped ? start + 1 : start;
    for (; index < chunk.length && depth > 1; index++) {
      const byte = chunk[index]!;
      if (byte === QUOTE) {
        isInString = !isInString;
      } else if (isInString) {
        index += byte === BACKSLASH ? 1 : 0;
      } else {
        depth += depthChange(byte);
      }
    }
    this.#depth = depth;
    this.#isInString = isInString;
    this.#isEscaped = index > chunk.length;
    return index - 1;
  }

  #readString(byte: number): void {
    this.#isInString = this.#isEscaped || byte !== QUOTE;
    this.#isEscaped = !this.#isEscaped && byte === BACKSLASH;
    if (this.#isInString) {
      this.#string += this.#string.length < MAX_STRING_LENGTH ? String.fromCharCode(byte) : '';
    } else if (this.#isAtValue) {
      this.value = this.#lastString();
      this.hasEnded = true;
    }
  }

  #readStructure(byte: number): void {
    if (byte === QUOTE) {
      this.#isInString = true;
      this.#string = '';
    } else if (byte === COLON || byte === COMMA) {
      this.#isAtValue = byte === COLON && this.#lastString() === 'format';
    } else {
      this.#depth += depthChange(byte);
      this.hasEnded = depthChange(byte) < 0;
    }
  }

  #lastString(): unknown {
    return jsonIn(`"${this.#string}"`);
  }
}

function depthChange(byte: number): number {
  if (byte === OPEN_OBJECT || byte === OPEN_ARRAY) {
    return 1;
  }
  return byte === CLOSE_OBJECT || byte === CLOSE_ARRAY ? -1 : 0;
}
