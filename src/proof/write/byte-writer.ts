import { type Literal, viewOf } from '../read/literals.js';

const ZERO = 0x30;
const FOUR_SPACES = 0x20202020;

const encoder = new TextEncoder();

/** A part of an execution, and where it was written. */
export interface Written<T> {
  readonly part: T;
  readonly from: number;
  readonly to: number;
}

/**
 * An output buffer that doubles in size when it is full. Copying bytes that were already written is
 * faster than encoding them again.
 */
export class ByteWriter {
  #bytes = new Uint8Array(1 << 16);
  #other = new Uint8Array(0);
  #view = viewOf(this.#bytes);
  #length = 0;

  get length(): number {
    return this.#length;
  }

  /**
   * Returns all bytes and empties the buffer. The bytes stay valid until the first write after the
   * next `take`.
   */
  take(): Uint8Array {
    const all = this.#bytes.subarray(0, this.#length);
    [this.#bytes, this.#other] = [this.#other, this.#bytes];
    this.#view = viewOf(this.#bytes);
    this.#length = 0;
    return all;
  }

  /** Writes any text as UTF-8. For short texts, encoding by hand is faster than `TextEncoder`. */
  text(text: string): void {
    const { length } = text;
    this.#reserve(3 * length);
    const bytes = this.#bytes;
    let at = this.#length;
    let i = 0;
    for (; i < length; i++) {
      const code = text.charCodeAt(i);
      if (code < 0x80) bytes[at++] = code;
      else if (code < 0x800) {
        bytes[at++] = 0xc0 | (code >> 6);
        bytes[at++] = 0x80 | (code & 0x3f);
      } else if (code < 0xd800) {
        bytes[at++] = 0xe0 | (code >> 12);
        bytes[at++] = 0x80 | ((code >> 6) & 0x3f);
        bytes[at++] = 0x80 | (code & 0x3f);
      } else break;
    }
    this.#length = at;
    if (i < length) this.#encode(text.slice(i));
  }

  #encode(text: string): void {
    this.#length += encoder.encodeInto(text, this.#bytes.subarray(this.#length)).written;
  }

  literal({ view, length }: Literal): void {
    this.#copy(view, 0, length);
  }

  /** Writes the bytes from `from` to `to` of a literal. */
  slice({ view }: Literal, from: number, to: number): void {
    this.#copy(view, from, to);
  }

  /** Writes one ASCII character. */
  char(char: string): void {
    this.#reserve(1);
    this.#bytes[this.#length++] = char.charCodeAt(0);
  }

  spaces(count: number): void {
    this.#reserve(count);
    const view = this.#view;
    const end = this.#length + count;
    for (let at = this.#length; at < end; at += 4) view.setInt32(at, FOUR_SPACES, true);
    this.#length = end;
  }

  number(value: number): void {
    if (Number.isInteger(value) && value >= 0 && value <= 99) this.#digits(value);
    else this.text(String(value));
  }

  #digits(value: number): void {
    this.#reserve(2);
    if (value > 9) this.#bytes[this.#length++] = ZERO + Math.floor(value / 10);
    this.#bytes[this.#length++] = ZERO + (value % 10);
  }

  /** Repeats the bytes from `from` to `to`, which must have been written since the last `take`. */
  repeat(from: number, to: number): void {
    this.#copy(this.#view, from, to);
  }

  /** Copies four bytes at a time. The next write overwrites any excess. */
  #copy(source: DataView, from: number, to: number): void {
    this.#reserve(to - from);
    const shift = this.#length - from;
    const target = this.#view;
    for (let i = from; i < to; i += 4) target.setInt32(i + shift, source.getInt32(i, true), true);
    this.#length += to - from;
  }

  /** Makes room for this many bytes, and three more. */
  #reserve(bytes: number): void {
    const length = this.#length + bytes + 3;
    if (length > this.#bytes.length) this.#grow(length);
  }

  /** A separate method, so that `#reserve` is small enough to be inlined. */
  #grow(length: number): void {
    const room = new Uint8Array(Math.max(2 * this.#bytes.length, length));
    room.set(this.#bytes.subarray(0, this.#length));
    this.#bytes = room;
    this.#view = viewOf(room);
  }
}
