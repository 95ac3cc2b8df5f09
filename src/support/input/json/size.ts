import { COLON, COMMA, JsonScanner } from './scanner.js';

/** No supported format nests deeper, and the parser that finds errors is recursive. */
export const MAX_DEPTH = 64;

/**
 * Keeps a parsed value within a 256 MB heap. The largest execution (1000 crashes with 999
 * recipients each) still fits.
 */
export const MAX_VALUES = 2_000_000;

/** The limit for runs and span exports, which keeps a parsed value within a 2 GB heap. */
export const MAX_VALUES_IN_RUN = 30_000_000;

export interface JsonSize {
  /** The number of commas and opening brackets, since each value in another follows one. */
  readonly values: number;
  readonly keys: number;
  readonly depth: number;
}

/** Measures JSON without parsing it, in constant memory. */
export function sizeOf(bytes: Uint8Array): JsonSize {
  const scanner = new JsonScanner(Number.POSITIVE_INFINITY);
  const size = { values: 0, keys: 0, depth: 0 };
  let previousDepth = 0;
  for (let i = scanner.next(bytes, 0); i < bytes.length; i = scanner.next(bytes, i + 1)) {
    if (bytes[i] === COLON) size.keys++;
    if (bytes[i] === COMMA || scanner.depth > previousDepth) size.values++;
    previousDepth = scanner.depth;
    size.depth = Math.max(size.depth, scanner.depth);
  }
  return size;
}
