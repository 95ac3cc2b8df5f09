import { readableText } from '../../support/input/bytes.js';
import { fenceIn } from '../../support/input/code-fence.js';
import { type Chunks, linesOf } from '../../support/input/input.js';
import { LineSplitter } from '../../support/input/lines.js';
import { withoutColours } from '../../support/input/pasted-text.js';
import { Reading } from '../../support/input/reading.js';

/** A line of a proof, split at its comment. */
export interface ProofLine {
  readonly line: number;
  /** The text before the comment. */
  readonly statement: string;
  readonly comment: string;
}

/** Says from its bytes whether a line is worth decoding. */
type LineFilter = (bytes: Uint8Array, start: number, end: number) => boolean;

/**
 * Streams a proof's lines to `visit`, because a chain may not fit in memory. It ends at the first
 * line for which `visit` returns `stop`, or at one that is too long, which `check` reports.
 */
export async function visitLines(
  chunks: Chunks,
  visit: (line: ProofLine) => 'stop' | undefined,
  isWanted: LineFilter = () => true,
): Promise<void> {
  const reading = new Reading();
  const splitter = new LineSplitter((bytes, start, end, line) => {
    if (!isWanted(bytes, start, end)) {
      return undefined;
    }
    const text = readableText(bytes.subarray(start, end));
    return visit(splitAtComment(withoutColours(text, { line, column: 1 }, reading), line));
  });

  for await (const chunk of linesOf(chunks, reading)) {
    if (splitter.write(chunk)) {
      return;
    }
  }
}

/** Returns the numbers of the lines that consist of `quote`, or else of those that contain it. */
export async function linesQuotedBy(chunks: Chunks, quote: string): Promise<readonly number[]> {
  const equal: number[] = [];
  const containing: number[] = [];
  await visitLines(chunks, ({ line, statement }) => {
    const text = tidy(statement);
    if (text === quote) {
      equal.push(line);
    } else if (text.includes(quote)) {
      containing.push(line);
    }
  });
  return equal.length > 0 ? equal : containing;
}

/** A proof that was copied from Markdown may start with a code fence. */
export function isBlankOrFence(statement: string): boolean {
  return tidy(statement) === '' || statement.startsWith('```') || fenceIn(statement) !== undefined;
}

/** Matches `#` anywhere, and `//` or `%` at the start of a word. */
const COMMENT_MARK = /#+|(?<!\S)(?:\/\/|%+)/;

function splitAtComment(text: string, line: number): ProofLine {
  const mark = COMMENT_MARK.exec(text);
  if (!mark) {
    return { line, statement: text, comment: '' };
  }

  const comment = tidy(text.slice(mark.index + mark[0].length));
  return { line, statement: text.slice(0, mark.index), comment };
}

/** Removes invisible characters, and reduces all white space to single spaces. */
function tidy(text: string): string {
  return text
    .replace(/\p{Cf}/gu, '')
    .replace(/\s+/g, ' ')
    .trim();
}
