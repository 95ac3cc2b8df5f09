import type { Model } from '../../../kernel/model/model.js';
import { FAILURE_SIGN as SIGN } from '../../../model/failures/omissions.js';
import type { Definitions } from '../../../model/notation/definitions.js';
import { IndexSum } from '../../../model/notation/index-expression.js';
import { FROM_ONE, FROM_ONE_HINT, type NotationFault } from '../../../model/notation/notation.js';
import { isExecution, parseTyped } from '../../../model/notation/parse.js';
import type { PatternFault } from '../../../model/notation/parse-pattern.js';
import {
  type ExecutionPattern,
  formatName,
  type NamePattern,
} from '../../../model/notation/pattern.js';
import {
  type Diagnostic,
  diagnosticOf,
  type Invalid,
  invalid,
  type Position,
} from '../../../support/input/diagnostic.js';
import { type TextLine, typedPosition, typedSpan } from '../../../support/input/lines.js';
import { quote } from '../../../support/text/json.js';
import { list } from '../../../support/text/list.js';
import { lookalikeIn, withoutLookalikes } from '../../../support/text/lookalike.js';
import { PROCESS } from '../markup/markup-rules.js';
import type { LineTerm } from '../terms.js';
import type { Correction } from './correction.js';

/*
 * Hints for mistyped lines of a chain. A valid link is `~p1 0000 p0@1-p2,p3`: the witness, the
 * inputs, and a round-1 crash of p0 that misses p2 and p3 (with `:`, it would reach only them).
 * SIGN matches the `@` of a crash, or the `!`, `?` or `/` of an omission.
 */

/** A syntax error. It has a correction if its hint says exactly what to write. */
export interface SyntaxAdvice {
  readonly diagnostic: Diagnostic;
  readonly correction?: Correction | undefined;
}

/** An execution of this model, with its meaning in parentheses and a witness for its link. */
export function exampleFor(
  { n, failures }: Pick<Model, 'n' | 'failures'>,
  first: number,
): Readonly<Record<'witness' | 'execution' | 'meaning', string>> {
  const [sender, witness, last] = [0, Math.min(1, n - 1), n - 1].map((p) => `p${p + first}`);
  const inputs = '0'.repeat(n);
  if (n === 1) return { witness: witness!, execution: inputs, meaning: '' };
  const [sign, meaning] =
    failures === 'message-loss'
      ? ['/', `${sender}'s round-1 message to ${last} is lost`]
      : ['@', `${sender} crashes in round 1 and reaches all but ${last}`];
  return {
    witness: witness!,
    execution: `${inputs} ${sender}${sign}1-${last}`,
    meaning: ` (${meaning})`,
  };
}

/**
 * Describes a syntax error, naming the slip if it is a common one. The hint is the corrected line
 * where that is unambiguous, and `format` otherwise.
 * @param rest the text from the error on, as it was typed
 */
export function unexpected(
  { expected, column }: Extract<NotationFault, { readonly kind: 'syntax' }>,
  text: string,
  at: Position,
  format: string,
  rest = text.slice(column - 1),
): SyntaxAdvice {
  // The line uses p0 in a file that counts from p1. A corrected line would only repeat the p0.
  if (expected === FROM_ONE)
    return { diagnostic: diagnosticOf('format.syntax', at, `expected ${FROM_ONE}`, FROM_ONE_HINT) };
  const mistake = syntaxHintAt(text, column - 1);
  const instead = corrected(text, column > 1);
  const correction = instead && replacingCode(text, instead);
  const hint = instead
    ? `write "${instead.text}"`
    : (roundHint(text, column - 1) ?? bareProcessHint(text, column - 1) ?? format);
  if (mistake) {
    const place = { ...at, column: at.column + mistake.offset + 1 - column };
    return { diagnostic: diagnosticOf('format.syntax', place, mistake.message, hint), correction };
  }
  const found = text.length < column ? 'the end of the line' : quote(rest);
  const message = `expected ${expected}, found ${found}`;
  return { diagnostic: diagnosticOf('format.syntax', at, message, hint), correction };
}

const FURTHER_WITNESSES = /^(?:\s*(?:[,/]|and|or)\s*p\d+)+(?=\s)/;

/** Describes a link that lists its witnesses as a key does, as in `~p0,p2`. */
export function severalWitnesses(
  { witness, signAt, signEnd }: LineTerm,
  line: TextLine,
): SyntaxAdvice | undefined {
  const further = witness !== undefined && FURTHER_WITNESSES.exec(line.text.slice(signEnd));
  if (!further) {
    return undefined;
  }

  const hint = `name only one of them, as in "${line.text.slice(signAt, signEnd)}"`;
  const at = typedPosition(line, signEnd);
  const span = { from: signEnd, to: signEnd + further[0].length };
  return {
    diagnostic: diagnosticOf('format.syntax', at, 'a link takes one witness', hint),
    correction: { ...span, text: '', slips: ['several witnesses'] },
  };
}

/** Replaces a text up to its `//` comment, which becomes a `#` comment. */
function replacingCode(text: string, { text: code, slips }: CorrectedLine): Correction {
  const from = text.search(/\S/);
  const comment = text.indexOf('//');
  return comment < 0
    ? { from, to: text.trimEnd().length, text: code, slips }
    : { from, to: comment + '//'.length, text: `${code} #`, slips };
}

/** Describes a syntax error in an execution with a name, a run, a range or a variable. */
export function unexpectedInPattern(
  { column, expected, hint = PATTERN_HINT }: PatternFault,
  { text, textAt }: Pick<LineTerm, 'text' | 'textAt'>,
  line: TextLine,
): SyntaxAdvice {
  const [, name, inputs] = /^(\S*[^\s:]):?\s+(\d\d.*)/.exec(text) ?? [];
  if (name && !/^\d/.test(name) && isExecution(name) && isExecution(inputs!)) {
    const equation = `${name} = ${inputs}`;
    const diagnostic = diagnosticOf(
      'format.syntax',
      typedPosition(line, textAt),
      `write either the name ${name} or the execution; a label goes in a # comment`,
      `to keep both, write "${equation}"`,
    );
    const span = { from: textAt, to: textAt + text.length };
    return { diagnostic, correction: { ...span, text: equation, slips: ['name without ='] } };
  }
  const { typed, from } = typedSpan(line, column - 1);
  const found = line.text.length < column ? 'the end of the line' : quote(typed.slice(from));
  const at = typedPosition(line, column - 1);
  const lookalike = /^[^\0-\x7f]/.test(line.text.slice(column - 1)) && lookalikeIn(typed[from]!);
  if (lookalike) return { diagnostic: diagnosticOf('format.syntax', at, lookalike.message, hint) };

  const meant = withSubscripts(line.text, column - 1);
  const advice = meant
    ? `write indices as subscripts: ${quote(meant)}`
    : (bareProcessHint(line.text, column - 1) ?? hint);
  return {
    diagnostic: diagnosticOf('format.syntax', at, `expected ${expected}, found ${found}`, advice),
    correction: meant
      ? { from: line.indent, to: line.text.length, text: meant, slips: ['bracketed index'] }
      : undefined,
  };
}

/** Corrects indices that are written as in a program, such as `X(k)` or `X[i, j]`. */
function withSubscripts(text: string, offset: number): string | undefined {
  const indices = /(?<!\p{L})((?:\p{L}|alpha|beta)'*)[([]([\w ,+-]{1,40})[)\]]/gu;
  if (text.length > MAX_CORRECTION_LENGTH) return undefined;
  if (![...text.matchAll(indices)].some((it) => touches(it, offset))) return undefined;
  return text.trim().replace(indices, '$1_{$2}');
}

/** The error for a name that has no definition, at least with as many indices. */
export function undefinedName(
  { start }: ExecutionPattern,
  at: Position,
  definitions: Definitions,
): Invalid {
  const name = start as NamePattern;
  const written = formatName(name);
  const [similar] = definitions.namesWith(name.letter);
  const isTextbook = name.letter === 'α' || name.letter === 'β';
  const hint = similar
    ? `give it the same indices as in its definition, ${formatName(similar)}`
    : isTextbook
      ? "write the textbook's names as in α^0, α_1^0 or β_{n-1}^0"
      : `define it first, as in "${sampleDefinition(name, definitions.model.n)}"`;
  return invalid('format.syntax', at, `${written} is not defined`, hint);
}

/** A line that defines a name. Each index of a definition must be a single letter or a number. */
function sampleDefinition(name: NamePattern, n: number): string {
  const isPlain = ({ text }: IndexSum): boolean => !/[+-]/.test(text);
  const used = new Set([...name.lower, ...name.upper].filter(isPlain).map(({ text }) => text));
  const plain = (index: IndexSum): IndexSum => {
    if (isPlain(index)) return index;
    const variable = [...index.variables, ...'ijklmqstuvwxyz'].find((it) => !used.has(it)) ?? 'i';
    used.add(variable);
    return new IndexSum(variable);
  };
  const defined = { ...name, lower: name.lower.map(plain), upper: name.upper.map(plain) };
  return `${formatName(defined)} := ${n > 12 ? '0^n' : '0'.repeat(n)}`;
}

/** Ends each general hint, because what cannot be read may be meant as a remark. */
export const COMMENT_HINT = 'start a comment with #';

const PATTERN_HINT = [
  'write a name or the inputs, and then the failures, as in "α^i p_i@1-p_{n-1}"',
  COMMENT_HINT,
].join('; ');

/** Shows where a missing round belongs in the user's own line. Only the user knows which round. */
function roundHint(text: string, offset: number): string | undefined {
  const [before, after] = [text.slice(0, offset), text.slice(offset)];
  const example =
    failurePattern`p\d+${SIGN}$`.test(before) && corrected(`${before}1${after}`, true);
  return example ? `add the round, as in "${example.text}"` : undefined;
}

/** Gives both readings of a process after a list, as in `p0@2-p2 p3`. Only the user can choose. */
function bareProcessHint(text: string, offset: number): string | undefined {
  if (text.length > MAX_CORRECTION_LENGTH) return undefined;
  const withList = String.raw`(${PROCESS})(${SIGN}\w+)[:-]\S*[\w}]`;
  const pattern = failurePattern`(${withList})((?:[\s,]+(?:${PROCESS})(?!\w|${SIGN}))+)`;
  const match = [...text.matchAll(pattern)].find(
    (candidate) => candidate.index <= offset && offset <= end(candidate),
  );
  if (match === undefined) return undefined;

  const [, failure = '', sender, round, bare = ''] = match;
  const processes = bare.split(/[\s,]+/).slice(1);
  const longerList = [failure, ...processes].join(',');
  const ownFailures = [failure, ...processes.map((process) => process + round)].join(' ');
  const names = list(processes);
  return (
    `to add ${names} to ${sender}'s list, write "${longerList}"; ` +
    `to let ${names} fail too, add a round, as in "${ownFailures}"`
  );
}

/**
 * Explains a line that follows an execution but does not start with `~`. It may be a link without
 * its `~`, or text that does not belong to the chain.
 */
export function notALink(text: string, at: Position, typed = text): SyntaxAdvice {
  const [line, found] = [text.trim(), quote(typed.trim())];
  const mistake = syntaxHintAt(text, text.search(/\S/))?.message;
  const fixed =
    !/^\d/.test(line) && isExecution(line)
      ? { text: line, slips: [] }
      : (corrected(line, true) ?? corrected(`~${line}`, true));
  // A line is probably prose if it has a word before its first digit. A second model line is no
  // link either.
  if (fixed === undefined && /^(?:(?!p\d)\P{N}*\p{L}{2}|n\s*=)/iu.test(line)) {
    const hint = /[~≈]|:=|[\^_]\S*\s*=/.test(line)
      ? 'keep the notation, and move the words to the end of the line, after a #'
      : 'delete this line, or start it with # to make it a comment';
    const message = mistake ?? `expected a link, found ${found}`;
    return { diagnostic: diagnosticOf('format.syntax', at, message, hint) };
  }
  const link = fixed && {
    text: /^[~≈]/.test(fixed.text) ? fixed.text : `~ ${fixed.text}`,
    slips: [...fixed.slips, 'missing ~'],
  };
  const hint = link
    ? `write "${link.text}"`
    : `start the line with ~ and, optionally, its witness; ${COMMENT_HINT}`;
  return {
    diagnostic: diagnosticOf('format.syntax', at, mistake ?? `expected "~" before ${found}`, hint),
    correction: link ? replacingCode(text, link) : undefined,
  };
}

/** A common mistake in the notation, and its offset in the line. */
interface SyntaxHint {
  readonly offset: number;
  readonly message: string;
}

interface KnownMistake {
  readonly pattern: RegExp;
  /** The error message. Omitted if showing the corrected line is enough. */
  readonly say?: (match: RegExpMatchArray) => string;
  /** The replacement. Omitted if only the author can know it. */
  readonly write?: string | ((found: string) => string);
}

const without =
  (characters: RegExp) =>
  (found: string): string =>
    found.replace(characters, '');

/** Builds a global pattern from a template that contains the failure characters. */
const failurePattern = (...parts: Parameters<typeof String.raw>) =>
  new RegExp(String.raw(...parts), 'g');

/** Follows a process that fails. A slash without a round only separates receivers. */
const FAILS = String.raw`(?!/(?!\d))${SIGN}`;

const AND = String.raw`(?:\s*(?:[+&/;]|and)\s*)`;

/**
 * Common habits from textbooks and other notations. The first one that matches at the error and has
 * a `say` gives the message. A correction applies every `write` in order.
 */
const MISTAKES: readonly KnownMistake[] = [
  { pattern: /\/\//g, say: () => 'comments start with #, not //', write: '#' },
  {
    pattern: /([αβγ][\^_]?[\w^]*)(?=[\s=:]+[\d(])\s*[=:]?\s*/gu,
    say: ([, name]) =>
      `write either the name ${name} or the execution; a label goes in a # comment`,
    write: '',
  },
  // `start: 000` → `000`
  { pattern: /^\s*[a-z][^~=:@]*[=:]\s*/gi, write: '' },
  // `1. 000` → `000`
  { pattern: /^\s*\d+[.)]\s+(?=[~\d])/g, write: '' },
  {
    pattern: /~p\?/g,
    say: () => 'the witness is missing; replace the ? with a process number',
  },
  {
    pattern: /(?<=^\s*|~\S*\s+)\?/g,
    say: () => 'the execution is missing; replace the ? with it',
  },
  {
    pattern: /P(\d+)/g,
    say: ([found, p]) => `${found} must be lower case: p${p}`,
    write: 'p$1',
  },
  {
    pattern: /p_\{?(\d+)\}?/g,
    say: ([found, p]) => `${found} must be written without the underscore: p${p}`,
    write: 'p$1',
  },
  {
    pattern: failurePattern`(p\d+${SIGN}\d+)-+>\s*(p\d+)?`,
    say: ([, crash, to = 'p2']) =>
      `arrows are not supported; write ${crash}:${to} to reach only ${to}, or ` +
      `${crash}-${to} to reach all but ${to}`,
  },
  // Between two digits, removing a bracket would make another number.
  { pattern: /(?<!\d)[()[\]{}"'`]|[()[\]{}"'`](?!\d)/g, write: '' },
  // `p0@round 1` → `p0@1`
  { pattern: new RegExp(failurePattern`(?<=${SIGN})\s*(?:round|r)\s*(?=\d)`, 'gi'), write: '' },
  {
    // `p0 @ 1 - p2` → `p0@1-p2`
    pattern: failurePattern`p?\d+\s*${SIGN}\s*\d+(?:\s*[:-]\s*(?=p?\d+(?!\d|\s*${SIGN})))?`,
    write: without(/\s/g),
  },
  // `p0@1; p1@2` → `p0@1 p1@2`
  { pattern: failurePattern`\s*[,;:|]\s*(?=p?\d+${SIGN})`, write: ' ' },
  {
    pattern: /([:-])(p\d+(?:,p\d+)*)[:-](p\d+)/g,
    say: ([found, sign, first, next]) =>
      `separate the processes in ${found} with commas: ${sign}${first},${next}`,
    write: '$1$2,$3',
  },
  {
    pattern: failurePattern`(?<=p\d+|${SIGN}\d+[:-][\d,]+),\s+(p\d+)(?!\d)(?!${FAILS})`,
    say: ([, p]) => `unexpected space between the comma and ${p}`,
    write: ',$1',
  },
  {
    pattern: /(?<=^\s*|~\S*\s+)\d(?:[\s,;]+\d)+(?![\d@])/g,
    say: ([found]) => `the inputs "${found}" must be written without separators`,
    write: without(/\D/g),
  },
  {
    pattern: failurePattern`~\s+(p\d+)(?!\d|${SIGN})`,
    say: ([, p]) => `unexpected space between ~ and ${p}`,
    write: '~$1',
  },
  // `~1 000` → `~p1 000`
  { pattern: /~(?=\d+\s+\d+(?:\s|$))/g, write: '~p' },
  // `~p1: 000` → `~p1 000`
  { pattern: /(?<=~p\d+)\s*[,;:]\s*(?=\d)/g, write: ' ' },
  {
    pattern: /(?<=^\s*|\s)[\doO]*[oO][\doO]*/g,
    say: ([found]) => `${found} contains the letter O instead of the digit 0`,
    write: (found) => found.replace(/o/gi, '0'),
  },
  // `000p0@1` → `000 p0@1`
  { pattern: failurePattern`(?<=^\s*|~\S*\s+)(\d+)(?=p\d+${SIGN})`, write: '$1 ' },
  // `0@1` → `p0@1`
  { pattern: failurePattern`(?<![^\s:,-])\d+(?=${SIGN}\d)`, write: 'p$&' },
  // `p0@1-2` → `p0@1-p2`
  { pattern: failurePattern`(?<=${SIGN}\d+[:-](?:p?\d+,)*)\d+`, write: 'p$&' },
  {
    // `p0@1-p1 and p2` → `p0@1-p1,p2`
    pattern: failurePattern`(?<=${SIGN}\d+[:-]\S*\d)${AND}?(?=p\d+(?!\d|${FAILS}))`,
    write: ',',
  },
  { pattern: /[\s.,;:]+$/g, write: '' },
];

/** The patterns take quadratic time, so longer lines are skipped. */
const [MAX_SEARCH_LENGTH, MAX_CORRECTION_LENGTH] = [10_000, 1000];

/** Finds a common slip at the offset where parsing failed. */
function syntaxHintAt(line: string, offset: number): SyntaxHint | undefined {
  if (line.length > MAX_SEARCH_LENGTH) return undefined;
  for (const { pattern, say } of MISTAKES)
    for (const match of say === undefined ? [] : line.matchAll(pattern))
      if (touches(match, offset)) return { offset, message: say!(match) };
  // Otherwise, look for a non-ASCII character that resembles a valid one, such as − for -.
  for (const match of line.matchAll(/[!-~]*[^\0-\x7f≈]/gu))
    if (touches(match, offset)) return lookalikeIn(line.slice(0, end(match)), match.index);
  return undefined;
}

function touches(match: RegExpExecArray, offset: number): boolean {
  return match.index <= offset && offset < end(match);
}

function end({ 0: found, index }: RegExpExecArray): number {
  return index + found.length;
}

type CorrectedLine = Pick<Correction, 'text' | 'slips'>;

/** Fixing one slip can reveal another. */
const MAX_PASSES = 4;

/**
 * Returns the line with common slips fixed, or undefined if it still does not parse. The witness is
 * dropped if the line cannot have one.
 */
function corrected(line: string, mayBeLink: boolean): CorrectedLine | undefined {
  if (line.length > MAX_CORRECTION_LENGTH) return undefined;

  const plain = withoutLookalikes(line);
  const slips = plain === line ? [] : ['look-alike'];
  let text = plain.replace('≈', '~').trim();
  for (let pass = 0; pass < MAX_PASSES; pass++) {
    for (const { pattern, write } of MISTAKES) {
      // The overloads of replaceAll accept a string or a function, but not their union.
      const written = write === undefined ? text : text.replaceAll(pattern, write as string);
      if (written !== text) slips.push(pattern.source);
      text = written;
    }
    text = text.replace(/#.*/, '').trim();
  }

  const [, link = '', execution = ''] = /^(~(?:p\d+)?\s+)?(.*)/.exec(text) ?? [];
  if (parseTyped(execution).kind !== 'parsed') return undefined;
  const sign = line.includes('≈') ? link.replace('~', '≈') : link;
  return { text: `${mayBeLink ? sign : ''}${execution}`.replace(/\s+/g, ' '), slips };
}
