import { GrowingBuffer } from './bytes.js';
import { type Invalid, refused } from './diagnostic.js';
import { type Input, openInput, type TextSource } from './input.js';
import { tooLong } from './lines.js';

/**
 * Reads one format from the bytes of an input as they arrive. The result is what `write` returns,
 * or else `end`.
 */
export interface Reader<Result> {
  /** The most bytes that it reads. */
  readonly limit: number;
  write(chunk: Uint8Array): Result | Invalid | undefined;
  end(): Result | Invalid;
}

/**
 * Reads an input by the reader that `readerFor` chooses. It is asked when the input has begun: only
 * JSON needs the schema validator, which takes longer to load than all the rest.
 */
export async function read<Result>(
  chunks: TextSource,
  readerFor: (input: Input) => Promise<Reader<Result>> | Reader<Result>,
): Promise<Result | Invalid> {
  const input = await openInput(chunks);
  if (input.fault) {
    await input.close();
    return refused(input.fault);
  }
  const reader = await readerFor(input);
  let length = 0;
  for await (const chunk of input) {
    length += chunk.length;
    if (length > reader.limit) return refused(tooLong({ line: 1, column: 1 }, reader.limit));
    const result = reader.write(chunk);
    if (result) return result;
  }
  return reader.end();
}

/** Reads all of an input at once, by a function of its bytes. */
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
