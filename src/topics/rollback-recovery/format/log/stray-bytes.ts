import { readableText, textOf } from '../../../../support/input/bytes.js';
import type { Invalid } from '../../../../support/input/diagnostic.js';
import { invalidBytesAt, nulByteAt } from '../../../../support/input/encoding/encoding.js';
import { positionIn, type Span } from './layout.js';

/*
 * A program may print anything into its log, so an invalid byte or a NUL is an error only in an
 * event. In the log's text, an invalid byte is half a surrogate pair, which valid text cannot have.
 */

const STRAY = '\udfff';

/** Decodes a log, and marks its stray bytes for `strayByteIn`. */
export function decodeLog(bytes: Uint8Array): string {
  return textOf(bytes) ?? readableText(bytes).replaceAll('\ufffd', STRAY);
}

/** Returns the error for the first stray byte in a part of a log, if it has one. */
export function strayByteIn(logText: string, { start, end }: Span): Invalid | undefined {
  const offset = logText.slice(start, end).search(/[\0\p{Surrogate}]/u);
  if (offset < 0) {
    return undefined;
  }
  const at = positionIn(logText, start + offset);
  return logText[start + offset] === '\0' ? nulByteAt(at) : invalidBytesAt(at);
}
