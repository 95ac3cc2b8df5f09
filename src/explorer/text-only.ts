import type { ChainReader } from '../proof/read/chain-reader.js';
import { type Invalid, invalid } from '../support/input/diagnostic.js';

/** A stub that replaces the much larger JSON chain reader in the editor script. */
class NoJson implements ChainReader<never> {
  readonly consumer = undefined;

  readonly limit = Number.POSITIVE_INFINITY;

  readonly linkSyntax = undefined;

  skip(): void {}

  write(): Invalid {
    return this.end();
  }

  end(): Invalid {
    return readJson();
  }
}

export const JsonReader: new () => ChainReader<never> = NoJson;

/** Replaces the JSON proof reader. */
export function readJson(): Invalid {
  return invalid(
    'format.syntax',
    { line: 1, column: 1 },
    'this page does not support JSON',
    'use the text format, which starts with "sameview/chain 1" or "sameview/proof 1"',
  );
}
