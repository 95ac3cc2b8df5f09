const strict = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });
const lenient = new TextDecoder('utf-8', { ignoreBOM: true });
const encoder = new TextEncoder();

/** Decodes bytes, by default as UTF-8. Returns undefined if they are not valid. */
export function textOf(bytes: Uint8Array, decoder = strict): string | undefined {
  try {
    return decoder.decode(bytes);
  } catch {
    return undefined;
  }
}

/** Decodes UTF-8, replacing invalid bytes with U+FFFD. */
export function readableText(bytes: Uint8Array): string {
  return lenient.decode(bytes);
}

export function bytesOf(text: string): Uint8Array {
  return encoder.encode(text);
}

/** Whether JSON treats the byte as white space. */
export function isSpace(byte: number): boolean {
  return byte === 0x20 || byte === 0x09 || byte === 0x0d || byte === 0x0a;
}

/** Whether there is nothing but white space. */
export function isBlank(bytes: Uint8Array): boolean {
  return leadingSpaces(bytes) === bytes.length;
}

/** Counts the leading white-space bytes. */
export function leadingSpaces(bytes: Uint8Array): number {
  let at = 0;
  while (at < bytes.length && isSpace(bytes[at]!)) at++;
  return at;
}

/**
 * Concatenates chunks of bytes. The capacity doubles when the buffer is full, so many small chunks
 * cost no more than a few large ones.
 */
export class GrowingBuffer {
  #memory = new Uint8Array(0);
  #length = 0;

  get length(): number {
    return this.#length;
  }

  /** All bytes so far; valid until the next `take`. */
  get bytes(): Uint8Array {
    return this.#memory.subarray(0, this.#length);
  }

  /** Adds a copy of the bytes. */
  add(bytes: Uint8Array): void {
    const length = this.#length + bytes.length;
    if (length > this.#memory.length) {
      const memory = new Uint8Array(Math.max(2 * this.#memory.length, length));
      memory.set(this.bytes);
      this.#memory = memory;
    }
    this.#memory.set(bytes, this.#length);
    this.#length = length;
  }

  /** Empties the buffer and returns its contents followed by `tail`. Valid until the next `add`. */
  take(tail: Uint8Array): Uint8Array {
    if (this.#length === 0) return tail;
    this.add(tail);
    const whole = this.bytes;
    this.#length = 0;
    return whole;
  }
}

export function isSameBytes(first: Uint8Array, second: Uint8Array): boolean {
  return first.length === second.length && first.every((byte, index) => byte === second[index]);
}
