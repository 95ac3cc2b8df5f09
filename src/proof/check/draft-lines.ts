import { textOf } from '../../support/input/bytes.js';
import { grouped } from '../../support/text/count.js';
import type { CheckedSource } from './checked-chain.js';

/** A longer text was not written by hand. */
export const MAX_DRAFT_LINES = 2000;
const MAX_LINE_LENGTH = 10_000;
const MAX_BYTES = 200_000;

/** The limits of the search for a fix, as a message states them. */
export const DRAFT_LIMITS: string =
  `at most ${grouped(MAX_DRAFT_LINES)} lines, ${grouped(MAX_LINE_LENGTH)} characters in a line, ` +
  `and ${MAX_BYTES / 1000} kB`;

/** The lines of a text that is short enough to be edited and checked again. */
export function linesIn(
  source: Pick<CheckedSource, 'text'> | undefined,
): readonly string[] | undefined {
  if (source === undefined || source.text.length > MAX_BYTES) return undefined;
  // An edit must not hide invalid bytes.
  const lines = textOf(source.text)?.split('\n');
  if (lines === undefined) return undefined;
  const isTooLong =
    lines.length > MAX_DRAFT_LINES || lines.some((it) => it.length > MAX_LINE_LENGTH);
  return isTooLong ? undefined : lines;
}
