import { termsOf } from '../../proof/read/terms.js';
import type { Code } from '../../support/input/codes.js';
import type { Position } from '../../support/input/diagnostic.js';
import type { Facts } from '../answer.js';

/** Reads the lines of an input from `from` to `to`. A line that it cannot read is undefined. */
export type ReadLines = (from: number, to: number) => Promise<readonly (string | undefined)[]>;

/**
 * Says where an error is, in a way that comments, blank lines and spacing do not change: by its
 * link or statement as written. In JSON, the statement is a line, such as an event of a log. Only
 * if the input cannot be read again does the place have a line number.
 */
export async function errorPlace(code: Code, at: Position, read: ReadLines): Promise<Facts> {
  const { pointer, variables } = at;
  const own = await lastStatement(at.line, read);
  if (own === undefined) return { line: at.line };
  const isStep = isAboutLink(code) && pointer === undefined && own.line === at.line;
  const link = isStep && (await linkAt(own, at.column, read));
  const place = link ? { link: tidy(link) } : { statement: tidy(own.text) };
  return { ...place, ...(pointer && { pointer }), ...(variables && { variables }) };
}

/** A line without its comment. */
interface StatementLine {
  readonly line: number;
  readonly text: string;
}

/** Matches a string, which may contain any character, or a comment in any input language. */
const STRING_OR_COMMENT = /("(?:[^"\\]|\\.)*")|(?:#|(?<!\S)(?:\/\/|%)).*/g;

/** The last line up to `last` that has more than a comment. */
async function lastStatement(last: number, read: ReadLines): Promise<StatementLine | undefined> {
  for (let to = last, size = 1; to >= 1; to -= size, size *= 8) {
    const from = Math.max(1, to - size + 1);
    const texts = (await read(from, to)).map((it) => it?.replace(STRING_OR_COMMENT, '$1'));
    const i = texts.findLastIndex((it) => it?.trim());
    if (i >= 0) return { line: from + i, text: texts[i]! };
    // An error at the end of a file may be one line after its last line.
    if (to < last && texts.includes(undefined)) return undefined;
  }
  return undefined;
}

const FALSE_STEPS: readonly Code[] = ['chain.not-connected', 'claim.gap', 'execution.not-equal'];

function isAboutLink(code: Code): boolean {
  return code.startsWith('link.') || FALSE_STEPS.includes(code);
}

/** The step at a column, with the execution before it, which may be on an earlier line. */
async function linkAt(
  { line, text }: StatementLine,
  column: number,
  read: ReadLines,
): Promise<string | undefined> {
  const terms = [...termsOf(text)].filter(({ signAt }) => signAt < column);
  const step = terms.pop();
  if (step?.sign === undefined) return undefined;
  const earlier =
    terms.length > 0 ? terms : [...termsOf((await lastStatement(line - 1, read))?.text ?? '')];
  const before = earlier.findLast((it) => it.text)?.text ?? '';
  return `${before} ${text.slice(step.signAt, step.signEnd)} ${step.text}`;
}

/** A whole input may be on one line, which a scenario must not copy. */
const MAX_LENGTH = 1000;

function tidy(text: string): string {
  return text.trim().replace(/\s+/g, ' ').slice(0, MAX_LENGTH);
}
