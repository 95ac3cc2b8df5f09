import { readableText } from '../support/input/bytes.js';
import { type Chunks, linesOf } from '../support/input/input.js';
import { LineSplitter } from '../support/input/lines.js';
import { withoutColours } from '../support/input/pasted-text.js';
import { Reading } from '../support/input/reading.js';
import { closest } from '../support/text/closest.js';

/** Matches the names of the files that can state their own expected result. */
export const PROOF_FILE = /\.(chain|proof)$/i;

export const PROOF_VERDICTS: readonly string[] = ['accepted', 'sketch', 'rejected', 'invalid'];

const KEYS: readonly string[] = ['expect', 'options', 'output'];

/** A comment that is, or resembles, `# expect: …`, `# options: …` or `# output: …`. */
export interface Directive {
  readonly line: number;
  /** The key that was meant. */
  readonly key: string;
  readonly value: string;
  /** Whether the key is misspelled or lacks its colon. */
  readonly isMistyped: boolean;
  /** Whether only comments come before it. */
  readonly isAtTop: boolean;
}

/** What the comments of a proof say about its scenario. */
export interface ProofComments {
  /** The first comment at the top that is no directive. */
  readonly title: string | undefined;
  readonly directives: readonly Directive[];
}

/** Reads a proof's directives. Returns undefined if none of them is an expectation. */
export async function readProofComments(chunks: Chunks): Promise<ProofComments | undefined> {
  const directives: Directive[] = [];
  let title: string | undefined;
  let isAtTop = true;
  await forEachLine(chunks, ({ line, statement, comment }) => {
    isAtTop &&= tidy(statement) === '' || statement.startsWith('```');
    const directive = directiveIn(comment);
    if (directive) directives.push({ ...directive, line, isAtTop });
    else if (isAtTop && /[\p{L}\p{N}]/u.test(comment)) title ??= comment;
  });
  return directives.some(({ key }) => key === 'expect') ? { title, directives } : undefined;
}

/** The numbers of the lines that consist of `quote`, or else of those that contain it. */
export async function linesQuotedBy(chunks: Chunks, quote: string): Promise<readonly number[]> {
  const equal: number[] = [];
  const containing: number[] = [];
  await forEachLine(chunks, ({ line, statement }) => {
    const text = tidy(statement);
    if (text.includes(quote)) (text === quote ? equal : containing).push(line);
  });
  return equal.length > 0 ? equal : containing;
}

/** Parses a comment as a directive. Returns undefined for prose such as "expect: 28 links". */
function directiveIn(comment: string): Omit<Directive, 'line' | 'isAtTop'> | undefined {
  const [, word, separator, value = ''] = /^([a-z]+)( ?[:=]| |$) ?(.*)$/i.exec(comment) ?? [];
  if (word === undefined) return undefined;
  const typed = word.toLowerCase();
  const hasColon = separator?.endsWith(':') ?? false;
  const key = typed.startsWith('expect') ? 'expect' : closest(typed, KEYS);
  if (key === undefined) return undefined;
  const [verdict = ''] = /[a-z]+/.exec(value.toLowerCase()) ?? [];
  const isMeant =
    key === 'expect'
      ? (hasColon || typed.startsWith(key)) && closest(verdict, PROOF_VERDICTS) !== undefined
      : hasColon || (key === 'options' && value.startsWith('-'));
  return isMeant ? { key, value, isMistyped: typed !== key || !hasColon } : undefined;
}

interface ProofLine {
  readonly line: number;
  readonly statement: string;
  readonly comment: string;
}

const COMMENT_MARK = /#+|(?<!\S)(?:\/\/|%+)/;

/** Streams the lines, because a saved chain may not fit in memory. */
async function forEachLine(chunks: Chunks, visit: (line: ProofLine) => void): Promise<void> {
  const reading = new Reading();
  const splitter = new LineSplitter<never>((bytes, start, end, line) => {
    const text = withoutColours(
      readableText(bytes.subarray(start, end)),
      { line, column: 1 },
      reading,
    );
    const mark = COMMENT_MARK.exec(text);
    const comment = mark ? tidy(text.slice(mark.index + mark[0].length)) : '';
    visit({ line, statement: text.slice(0, mark?.index), comment });
    return undefined;
  });
  // A line that is too long ends the search, and `check` reports it.
  for await (const chunk of linesOf(chunks, reading)) if (splitter.write(chunk)) return;
}

/** Removes invisible characters, and reduces all white space to single spaces. */
function tidy(text: string): string {
  return text
    .replace(/\p{Cf}/gu, '')
    .replace(/\s+/g, ' ')
    .trim();
}
