import { doubled, Sequences } from '../../../../../support/collections/rows.js';
import {
  isPlainObject,
  MAX_DEPTH,
  NotPlainData,
  readingError,
} from '../../../algorithm/message.js';

/** The two lowest bits of a number give its type. */
const [PRIMITIVE, INTEGER, LIST, RECORD] = [0, 1, 2, 3];

/** The bits of an integer that is stored in its own number. A search reserves negative numbers. */
const SMALL_INT_BITS = 2 ** 28 - 1;

/**
 * Numbers messages by the content that `copyMessage` delivers. Unlike a state, a message has no
 * identity, integrity level or hidden field, so this is much faster than `Values`. Undefined is
 * number 0.
 */
export class MessageNumbers {
  readonly #primitives = new Map<unknown, number>([[undefined, 0]]);
  readonly #items: unknown[] = [undefined];
  readonly #lists = new Sequences();
  /** A stack holding the parts of the lists that are still being numbered. */
  #parts = new Int32Array(1 << 10);

  /**
   * @throws NotPlainData unless the message consists of primitives, plain objects and dense arrays
   */
  numberOf(message: unknown): number {
    try {
      return this.#numberOf(message, 0, 0);
    } catch (error) {
      throw readingError(error);
    }
  }

  /** A rough size: one for the message, and one for each of its top-level parts. */
  sizeOf(number: number): number {
    return (number & 3) < LIST ? 1 : 1 + this.#lists.lengthOf(number >> 2);
  }

  /** A frozen deep copy. */
  copyOf(number: number): unknown {
    const kind = number & 3;
    if (kind === INTEGER) return number >> 2;
    if (kind === PRIMITIVE) return this.#items[number >> 2];
    const lists = this.#lists;
    const parts: unknown[] = [];
    for (let i = 0, length = lists.lengthOf(number >> 2); i < length; i++)
      parts.push(this.copyOf(lists.cell(number >> 2, i)));
    // Slicing drops the spare capacity that an array gains as it grows.
    return Object.freeze(kind === LIST ? parts.slice() : Object.fromEntries(parts as never));
  }

  #numberOf(data: unknown, start: number, depth: number): number {
    if (typeof data === 'number' && Object.is(data & SMALL_INT_BITS, data))
      return (data << 2) | INTEGER;
    if (typeof data !== 'object' || data === null) return this.#numberOfPrimitive(data);
    if (depth > MAX_DEPTH) throw new NotPlainData('data that is nested too deeply');
    const list = partsOf(data);
    const end = start + list.length;
    while (end > this.#parts.length) this.#parts = doubled(this.#parts);
    for (let i = 0; i < end - start; i++) {
      const part = list[i];
      if (part === undefined && !(i in list)) throw new NotPlainData('a sparse array');
      const number = this.#numberOf(part, end, depth + 1);
      this.#parts[start + i] = number;
    }
    return (this.#lists.intern(this.#parts, start, end) << 2) | (list === data ? LIST : RECORD);
  }

  /** A Map treats −0 as 0, but 0 never gets here. */
  #numberOfPrimitive(data: unknown): number {
    const known = this.#primitives.get(data);
    if (known !== undefined) return known;
    if (typeof data === 'function' || typeof data === 'symbol') throw new NotPlainData(typeof data);
    const number = (this.#items.push(data) - 1) << 2;
    this.#primitives.set(data, number);
    return number;
  }
}

/** Returns an array unchanged, or an object's entries. */
function partsOf(data: object): readonly unknown[] {
  if (Array.isArray(data)) {
    if (data.constructor === Array && data.map === Array.prototype.map) return data;
  } else if (isPlainObject(data)) return Object.entries(data);
  throw new NotPlainData('a class instance');
}
