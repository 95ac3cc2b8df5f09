import type { Sink } from './files.js';

/**
 * Lets the next piece be made while the last one still goes out: `write` answers once the piece
 * before has. The caller must not change a piece until the next answer.
 */
export class BufferedWriter {
  #going: Promise<void> = Promise.resolve();

  constructor(readonly target: Sink) {}

  async write(piece: string | Uint8Array): Promise<void> {
    await this.#going;
    this.#going = this.target.write(piece);
    // The next call to `write` or `end` reports a failure. Until then the rejection has no handler,
    // which Node would treat as a bug.
    this.#going.catch(() => undefined);
  }

  /** Waits for the last piece. */
  async end(): Promise<void> {
    await this.#going;
  }
}
