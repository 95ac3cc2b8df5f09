import { GrowingBuffer } from './bytes.js';
import { type Invalid, START, toInvalid } from './diagnostic.js';
import { type Input, openInput, type TextSource } from './input.js';
import { tooLong } from './lines.js';

/**
 * A streaming parser for one format. The result is the first value that `write` returns, or else
 * the value of `end`.
 */
export interface Reader<Result> {
  /** Maximum number of bytes to read. */
  readonly limit: number;
  write(chunk: Uint8Array): Result | Invalid | undefined;
  end(): Result | Invalid;
}

/**
 * Reads an input with the reader that `readerFor` selects after format detection. Selecting late
 * avoids loading the slow schema validator for anything but JSON.
 */
export async function read<Result>(
  chunks: TextSource,
  readerFor: (input: Input) => Promise<Reader<Result>> | Reader<Result>,
): Promise<Result | Invalid> {
  const input = await openInput(chunks);
  if (input.fault) {
    await input.close();
    return toInvalid(input.fault);
  }
  const reader = await readerFor(input);
  let length = 0;
  for await (const chunk of input) {
    length += chunk.length;
    if (length > reader.limit) return toInvalid(tooLong(START, reader.limit));
    const result = reader.write(chunk);
    if (result) return result;
  }
  return reader.end();
}

/** Buffers the whole input, then parses it in one call. */
export class WholeReader<Result> implements Reader<Result> {
  readonly #bytes = new GrowingBuffer();

  constructor(
    readonly limit: number,
    readonly read: (bytes: Uint8Array) => Result | Invalid,
  ) {}

  write(chunk: Uint8Array): undefined {
    this.#bytes.add(chunk);
  }

  end(): Result | Invalid {
    return this.read(this.#bytes.bytes);
  }
}
