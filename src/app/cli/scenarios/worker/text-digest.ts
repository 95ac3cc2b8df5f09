import { createHash } from 'node:crypto';

const CR = 0x0d;
const LF = 0x0a;

/** Hashes a text of any length chunk by chunk. CRLF and LF line ends give the same digest. */
export class TextDigest {
  readonly #hash = createHash('sha256');
  /** Whether the last chunk ended with a CR, which only counts if no LF follows. */
  #hasPendingCr = false;

  add(chunk: string | Uint8Array): void {
    const bytes = typeof chunk === 'string' ? Buffer.from(chunk) : chunk;
    if (bytes.length === 0) {
      return;
    }
    if (this.#hasPendingCr && bytes[0] !== LF) {
      this.#hash.update('\r');
    }

    let start = 0;
    for (let cr = bytes.indexOf(CR); cr >= 0; cr = bytes.indexOf(CR, cr + 1)) {
      if (cr === bytes.length - 1 || bytes[cr + 1] === LF) {
        this.#hash.update(bytes.subarray(start, cr));
        start = cr + 1;
      }
    }
    this.#hash.update(bytes.subarray(start));
    this.#hasPendingCr = bytes.at(-1) === CR;
  }

  /** Returns the digest. Nothing can be added afterwards. */
  finish(): string {
    return this.#hash.update(this.#hasPendingCr ? '\r' : '').digest('hex');
  }
}
