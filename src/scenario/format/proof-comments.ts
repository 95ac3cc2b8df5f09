import { bytesOf } from '../../support/input/bytes.js';
import type { Position } from '../../support/input/diagnostic.js';
import type { Chunks } from '../../support/input/input.js';
import { closest } from '../../support/text/closest.js';
import { isBlankOrFence, type ProofLine, visitLines } from './proof-lines.js';

export const PROOF_VERDICTS: readonly string[] = [
  'accepted',
  'sketch',
  'unfinished',
  'rejected',
  'invalid',
];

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

/** A comment such as `# args: -n 4` or `# stdout: 15 links`, which only looks like a directive. */
export interface IgnoredComment {
  readonly line: number;
  readonly key: 'options' | 'output';
  /** The text after its label. */
  readonly value: string;
}

/** A word such as `verified` after `# expect:`, which makes that comment count as prose. */
export interface UnknownVerdict {
  readonly word: string;
  readonly at: Position;
}

/** What the comments of a proof say about its scenario. */
export interface ProofComments {
  /** The first comment at the top that is prose. */
  readonly title: string | undefined;
  /** The directives, including those that are mistyped or misplaced. */
  readonly directives: readonly Directive[];
  /** The first of the directives whose key is `expect`. */
  readonly expectation: Directive | undefined;
  readonly unknownVerdict: UnknownVerdict | undefined;
  readonly lookalikes: readonly IgnoredComment[];
  /** Whether a line outside the comments gives f, as a model line does. */
  readonly statesModel: boolean;
}

/**
 * Reads the comments of a proof. In a file without an `# expect` line, a comment that only
 * resembles a directive is prose, unless its text would be valid in one.
 */
export async function readProofComments(chunks: Chunks): Promise<ProofComments> {
  const scan = await scanComments(chunks);

  const hasExpectLine = scan.directives.some(
    ({ key, isMistyped }) => key === 'expect' && !isMistyped,
  );
  const isMeant = ({ value }: Directive | IgnoredComment): boolean =>
    hasExpectLine || isValidExpectation(value) || VALID_OPTIONS.test(value);
  const directives = scan.directives.filter((it) => hasEffect(it) || isMeant(it));
  const lookalikes = scan.lookalikes.filter(isMeant);

  const linesInUse = new Set([...directives, ...lookalikes].map(({ line }) => line));
  const prose = scan.commentsAtTop.filter(({ line }) => !linesInUse.has(line));
  return {
    title: prose[0]?.comment,
    directives,
    expectation: directives.find(({ key }) => key === 'expect'),
    unknownVerdict: prose.map(unknownVerdictIn).find(Boolean),
    lookalikes,
    statesModel: scan.statesModel,
  };
}

/** Returns the comments that count in a file other than a `.chain` or `.proof` file. */
export function onlyOptionsAndOutput(comments: ProofComments): ProofComments {
  const directives = comments.directives.filter((it) => hasEffect(it) && it.key !== 'expect');
  return { ...comments, title: undefined, directives, expectation: undefined, lookalikes: [] };
}

/** Whether a directive is spelled correctly, is in its place, and has a value. */
function hasEffect({ value, isMistyped, isAtTop }: Directive): boolean {
  return isAtTop && !isMistyped && value !== '';
}

/**
 * Whether the comments at the top of a text have an expectation. Only an exact directive counts,
 * because the text may be Markdown or a program. The rest of it is not read.
 */
export async function hasExpectationAtTop(chunks: Chunks): Promise<boolean> {
  let expectation: Directive | undefined;
  await visitLines(chunks, ({ line, statement, comment }) => {
    if (!isBlankOrFence(statement)) {
      return 'stop';
    }
    const directive = parseDirective(comment, line, true);
    expectation ??= directive?.key === 'expect' ? directive : undefined;
    return undefined;
  });
  return expectation !== undefined && hasEffect(expectation);
}

/** Every comment that may matter, before it is known whether the file has an `# expect` line. */
interface CommentScan {
  readonly commentsAtTop: ProofLine[];
  readonly directives: Directive[];
  readonly lookalikes: IgnoredComment[];
  statesModel: boolean;
}

/** Matches `f=` in a model line, and `"f":` in JSON. */
const FAULT_LIMIT = /\bf\s*=|"f"\s*:/i;

const LETTER_OR_DIGIT = /[\p{L}\p{N}]/u;

async function scanComments(chunks: Chunks): Promise<CommentScan> {
  const scan: CommentScan = {
    commentsAtTop: [],
    directives: [],
    lookalikes: [],
    statesModel: false,
  };
  let isAtTop = true;

  const visit = (proofLine: ProofLine): undefined => {
    const { line, statement, comment } = proofLine;
    isAtTop &&= isBlankOrFence(statement);
    scan.statesModel ||= FAULT_LIMIT.test(statement);
    if (isAtTop && LETTER_OR_DIGIT.test(comment)) {
      scan.commentsAtTop.push(proofLine);
    }

    const directive = parseDirective(comment, line, isAtTop);
    const lookalike = parseLookalike(proofLine);
    if (directive) {
      scan.directives.push(directive);
    } else if (lookalike) {
      scan.lookalikes.push(lookalike);
    }
  };
  await visitLines(
    chunks,
    visit,
    (bytes, start, end) => !scan.statesModel || mayHaveDirective(bytes, start, end),
  );
  return scan;
}

/** The bytes with which a comment starts. */
const COMMENT_MARKS = byteSet('#/%');

/** Every directive and look-alike has one of these bytes, if only the x of "expect". */
const DIRECTIVE_SIGNS = byteSet(':=-xX');

/** Rules out nearly every line of a long chain without decoding it. */
function mayHaveDirective(bytes: Uint8Array, start: number, end: number): boolean {
  let isInComment = false;
  for (let index = start; index < end; index++) {
    const byte = bytes[index] ?? 0;
    if (isInComment && DIRECTIVE_SIGNS[byte]) {
      return true;
    }
    isInComment ||= COMMENT_MARKS[byte] === true;
  }
  return false;
}

/** Returns a table that says for each byte whether it is one of these ASCII characters. */
function byteSet(characters: string): readonly boolean[] {
  const members = bytesOf(characters);
  return Array.from({ length: 256 }, (_, byte) => members.includes(byte));
}

/** Matches `VERDICT [CODE] [at TEXT]`, as in `rejected link.no-witness at p0@1`. */
export const EXPECTATION = /^(\S+)(?: (?!at )(\S+))?(?: at (.+))?$/;

function isValidExpectation(value: string): boolean {
  const [, verdict = '', code] = EXPECTATION.exec(value) ?? [];
  const hasValidCode = code === undefined || /^[a-z]+\.[a-z-]+$/.test(code);
  return PROOF_VERDICTS.includes(verdict.toLowerCase()) && hasValidCode;
}

/** Matches a list of options, each with at most one value, which may be in quotes. */
const VALID_OPTIONS = /^(?:(?:^| )--?[a-z]\S*(?: (?:'[^']*'|"[^"]*"|[^\s'"-]\S*))?)+$/;

function unknownVerdictIn({ line, comment }: ProofLine): UnknownVerdict | undefined {
  const [, word] = /^expect ?: ?(\S+)/i.exec(comment) ?? [];
  return word === undefined ? undefined : { word, at: { line, column: 1 } };
}

/** Matches the short label, if there is one, of a comment that goes on with an option. */
const LABEL_OF_OPTION = /^(?:[a-z]+(?: [a-z]+)? ?[:=] ?|[a-z]+ )?(?=--[a-z]|-[nfrk][ =]?\d)/i;
const SYNONYM_OF_OPTIONS = /^(?:args|flags|opts|params) ?[:=] ?/i;
const SYNONYM_OF_OUTPUT = /^std(?:out|err) ?: ?/i;

/** A comment after a statement is that statement's label, so it is never a look-alike. */
function parseLookalike({ line, statement, comment }: ProofLine): IgnoredComment | undefined {
  const optionsLabel = LABEL_OF_OPTION.exec(comment) ?? SYNONYM_OF_OPTIONS.exec(comment);
  const [label] = optionsLabel ?? SYNONYM_OF_OUTPUT.exec(comment) ?? [];
  if (label === undefined || !isBlankOrFence(statement)) {
    return undefined;
  }
  const value = withoutTrailingComment(comment.slice(label.length));
  return { line, key: optionsLabel ? 'options' : 'output', value };
}

/** Matches `key: value`, and also the mistyped forms `key = value` and `key value`. */
const KEY_AND_VALUE = /^([a-z]+)( ?[:=]| |$) ?(.*)$/i;

/**
 * Parses a comment as a directive, or returns undefined if it is prose. A mistyped directive counts
 * too, because otherwise a typo would silently turn off a test.
 */
function parseDirective(comment: string, line: number, isAtTop: boolean): Directive | undefined {
  const match = KEY_AND_VALUE.exec(comment);
  if (!match) {
    return undefined;
  }

  const [, word = '', separator = '', rest = ''] = match;
  const typedKey = word.toLowerCase();
  const startsWithExpect = typedKey.startsWith('expect');
  const key = startsWithExpect ? 'expect' : closest(typedKey, KEYS);
  if (key === undefined) {
    return undefined;
  }

  const value = key === 'options' ? withoutTrailingComment(rest) : rest;
  const hasColon = separator.endsWith(':');
  const isMistyped = typedKey !== key || !hasColon;
  const directive = { line, key, value, isMistyped, isAtTop };
  if (key === 'expect') {
    // "except rejected links" and "expect: 28 links" are prose.
    return (hasColon || startsWithExpect) && startsWithVerdict(value) ? directive : undefined;
  }
  if (isMistyped && !isAtTop) {
    // Further down, a comment such as "option: silence p1 first" is prose.
    return undefined;
  }
  return hasColon || (key === 'options' && value.startsWith('-')) ? directive : undefined;
}

/** Matches the text before the first word that starts a comment, outside of quotes. */
const BEFORE_COMMENT = /^(?:'[^']*'|"[^"]*"|[^'"])*?(?=(?:^| )(?:#|\/\/|%))/;

function withoutTrailingComment(options: string): string {
  return BEFORE_COMMENT.exec(options)?.[0] ?? options;
}

/** Whether the first word is a verdict, possibly with a typo. */
function startsWithVerdict(value: string): boolean {
  const [firstWord = ''] = /[a-z]+/.exec(value.toLowerCase()) ?? [];
  return closest(firstWord, PROOF_VERDICTS) !== undefined;
}
