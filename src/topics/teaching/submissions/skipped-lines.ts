import { spellingsOf } from '../../../model/notation/signs.js';
import { normalizeLine } from '../../../support/text/lookalike.js';

/** A line that is not a comment, and that was not read as part of any answer. */
export interface SkippedLine {
  /** Counts from 1. */
  readonly number: number;
  readonly text: string;
  /** The parts that it may belong to, going by the heading above it. Undefined means any part. */
  readonly parts: readonly string[] | undefined;
}

/** A process, a message, a link, a crash or an input vector, however it is spelled. */
const NOTATION = new RegExp(
  String.raw`(?<![a-z])[pm][\s_{$]{0,3}\d|[~≈]|${spellingsOf('~', '≈')}|@\s?\d|` +
    String.raw`(?<!\d)[01](?:[ ,]{0,2}[01]){2,}(?!\d)`,
  'i',
);

/** True if a text looks like it holds part of an answer, unlike a greeting or a name. */
export function hasNotation(text: string): boolean {
  return NOTATION.test(normalizeLine(text, () => undefined));
}

/**
 * Finds a skipped line that may change the grade of a wrong answer to `part`. If the answer is
 * incomplete, the rest may be in words, so any text below its first line counts.
 * @param incompleteFrom the first line of an answer that is incomplete
 */
export function relevantSkippedLine(
  skipped: readonly SkippedLine[],
  part: string,
  incompleteFrom = Number.POSITIVE_INFINITY,
): SkippedLine | undefined {
  const own = skipped.filter((it) => it.parts?.includes(part) ?? true);
  return own.find((it) => hasNotation(it.text)) ?? own.find((it) => it.number > incompleteFrom);
}
