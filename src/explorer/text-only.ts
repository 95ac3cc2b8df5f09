import { type Invalid, invalid } from '../input/diagnostic.js';
import type { ChainReader, ChainSink } from '../lower-bound/chain/format/result.js';

/** Stands in the editor's script for the reader of chains in JSON, which needs much more code. */
class NoJson implements ChainReader {
  readonly limit = Number.POSITIVE_INFINITY;

  readonly linkSyntax = undefined;

  skip(): void {}

  write(): Invalid {
    return this.end();
  }

  end(): Invalid {
    return invalid(
      'format.syntax',
      { line: 1, column: 1 },
      'this page reads a chain as text, not as JSON',
      '"sameview/chain 1" begins such a text',
    );
  }
}

export const JsonReader: new (sink: ChainSink) => ChainReader = NoJson;
