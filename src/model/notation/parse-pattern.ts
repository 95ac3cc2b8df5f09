import { EditedText } from '../../support/input/edited-text.js';
import { FAILURE_SIGN } from '../failures/omissions.js';
import { INDEX, INDEX_TERM, IndexSum, variablesOf } from './index-expression.js';
import { parseList } from './index-list.js';
import { NAME_LETTER, plainLetter, withPlainScripts } from './letters.js';
import {
  type ExecutionPattern,
  type FailureTemplate,
  type IndexRange,
  indicesByPart,
  type NamePattern,
} from './pattern.js';
import { constantDifference, plus } from './region.js';
import { ELLIPSIS } from './signs.js';
import { parseTextbookName } from './textbook-name.js';
import type { IndexKind, NotationToken } from './token.js';

/** Why a text is no pattern. `column` counts from 1. */
export class PatternFault {
  constructor(
    readonly column: number,
    readonly expected: string,
    readonly hint?: string,
  ) {}
}

/**
 * Parses an execution that has a name, a run, a range or a letter for a number. Returns undefined
 * if the text has none of these before its first error, because it is then plain notation.
 * @param offset the number of columns before `text` in its line
 * @param first the number of the first process
 */
export function parsePattern(
  text: string,
  offset = 0,
  first = 0,
): ExecutionPattern | PatternFault | undefined {
  // The textbook's names have some spellings of their own, such as `a^i`.
  const name = parseTextbookName(text);
  if (name) {
    const lower = name.j === undefined ? [] : [new IndexSum(name.j, offset)];
    const upper = [new IndexSum(name.i, offset)];
    return patternOf({ kind: 'name', letter: name.letter, lower, upper }, [], offset);
  }
  const parser = new PatternParser(withPlainScripts(new EditedText(text)), offset, first);
  const parsed = parser.parse();
  return parser.isGeneral ? parsed : undefined;
}

/** The tokens of an execution in any notation, up to its first error. */
export function patternTokens(text: string, offset: number): readonly NotationToken[] {
  const parser = new PatternParser(new EditedText(text), offset, 0);
  parser.parse();
  return parser.tokens;
}

function patternOf(
  start: Exclude<ExecutionPattern['start'], { readonly kind: 'literal' }>,
  failures: readonly FailureTemplate[],
  at: number,
): ExecutionPattern {
  return { start, failures, variables: variablesOf(indicesByPart({ start, failures }).flat()), at };
}

/** `p_j,…,p_1` and `p_{n-1},…,p_{n-j}` count down, because they have no room upwards. */
function lacksRoomUpwards(from: IndexSum, to: IndexSum): boolean {
  const { 1: constant = 0, ...letters } = plus(to.sum, from.sum, -1);
  const factors = Object.values(letters);
  // `p_{k+1},…,p_2` has room upwards, because p2 is never the first process.
  const room = Math.max(constant, constantDifference(to.sum, {}) ?? 0);
  const canRise = factors.some((it) => it > 0) || (factors.length > 0 ? room > 1 : constant >= 0);
  const startsAtLast =
    letters['n'] === -1 && [0, -1].includes(constantDifference(from.sum, { n: 1 })!);
  return !canRise || startsAtLast;
}

const sticky = (source: string): RegExp => new RegExp(source, 'uy');

const LETTER = sticky(`${NAME_LETTER}|[ab](?=[_^])`);
const SINGLE = sticky(String.raw`${INDEX_TERM}(?![a-oq-z\d])`);
const BARE_SUM = sticky(String.raw`${INDEX}(?![a-z\d])`);
const SPACED_SUM = sticky(String.raw`${INDEX_TERM}(?: *[+−–-] *${INDEX_TERM}){0,4}(?![a-z\d])`);
const FAILURE_MARKER = sticky(FAILURE_SIGN);
const TO = sticky(String.raw` *(?:, *${ELLIPSIS} *,?|${ELLIPSIS}|\.\.) *`);

const AN_INDEX = 'a number, a variable, or a sum in braces';

/** Parses one pattern, with a single call to `parse`. Its private methods throw their faults. */
class PatternParser {
  /** Whether the text has anything that plain notation lacks. */
  isGeneral = false;
  readonly tokens: NotationToken[] = [];
  #at = 0;

  constructor(
    readonly edited: EditedText,
    readonly offset: number,
    readonly first: number,
  ) {}

  parse(): ExecutionPattern | PatternFault {
    try {
      return this.#pattern();
    } catch (error) {
      if (error instanceof PatternFault) return error;
      throw error;
    }
  }

  #pattern(): ExecutionPattern {
    const start = this.#name() ?? { kind: 'inputs', runs: this.#runs() };
    const failures: FailureTemplate[] = [];
    while (this.#take(/[ \t]+/y) && !this.#isAtEnd) failures.push(this.#failure());
    if (!this.#isAtEnd) throw this.#fault('a space and a failure, or a sign such as ~');
    return patternOf(start, failures, this.offset);
  }

  #name(): NamePattern | undefined {
    const typed = this.#take(LETTER);
    if (typed === undefined) return undefined;
    this.isGeneral = true;
    const plain = { a: 'α', b: 'β' }[typed] ?? plainLetter(typed);
    this.#record('letter', typed, plain);
    const primes = (this.#take(/['′’]+/y) ?? '').replace(/./g, "'");
    const letter = plain + primes;
    const attached = /\d/.test(this.edited.text[this.#at] ?? '')
      ? [this.#sum('lower', SINGLE)]
      : undefined;
    const before = attached ?? this.#script('lower');
    const upper = this.#script('upper') ?? [];
    return { kind: 'name', letter, lower: before ?? this.#script('lower') ?? [], upper };
  }

  /** The indices of a name after `_` or `^`. A single sum needs no braces. */
  #script(kind: 'lower' | 'upper'): readonly IndexSum[] | undefined {
    if (!this.#take(kind === 'lower' ? /_/y : /\^/y)) return undefined;
    if (!this.#take(/[{(] */y)) return [this.#sum(kind, BARE_SUM)];
    const indices = [this.#sum(kind, SPACED_SUM)];
    while (this.#take(/ *, */y)) indices.push(this.#sum(kind, SPACED_SUM));
    this.#close();
    return indices;
  }

  #runs(): { readonly value: number; readonly length: IndexSum | undefined }[] {
    const runs = [];
    // Inputs have no spaces between them, except next to a run.
    let next = /\d/y;
    for (let digit = this.#take(next); digit !== undefined; digit = this.#take(next)) {
      this.#record('input', digit.trim());
      const length = this.#take(/\^/y) ? this.#runLength() : undefined;
      runs.push({ value: Number(digit), length });
      next = length ? / *\d/y : /\d| +\d(?=\d*\^)/y;
    }
    if (runs.length === 0) throw this.#fault('the inputs or a name');
    return runs;
  }

  #runLength(): IndexSum {
    this.isGeneral = true;
    const [ambiguous] = /^\d\d+(?![\d^])/.exec(this.edited.text.slice(this.#at)) ?? [];
    if (ambiguous === undefined) return this.#index('length', sticky(String.raw`\d|[a-oq-z]`));
    const hint = `write ^{${ambiguous}} for that many inputs, or put a space after the length`;
    throw this.#fault('a single digit, or a length in braces', hint);
  }

  #failure(): FailureTemplate {
    const process = this.#process('a failure, as in "p_k@1:p_1..p_j", or a sign such as ~');
    const sign = this.#take(FAILURE_MARKER);
    if (sign === undefined) throw this.#fault('"@" and the round of the crash');
    const rounds = this.#rounds(sign === '@');
    // Mathematics has spaces around the sign, and braces around a set.
    const typed = this.#take(/ *[:-] *(?=\\?\{|[pP][^\s@!?/]*(?![^\s,]))|[:-]/y) ?? '';
    const listSign = typed.trim();
    if (listSign) this.#record('list', typed, listSign);
    const hasList = listSign === ':' || (listSign === '-' && this.#sees(/\S/y));
    return { process, sign, rounds, listSign, listed: hasList ? this.#list() : [] };
  }

  #rounds(isCrash: boolean): IndexRange {
    const rangeSign = (): string | undefined => {
      if (isCrash && this.#sees(TO)) throw this.#fault('the single round of the crash');
      return this.#takeRange();
    };
    return parseList({ term: () => this.#index('round'), rangeSign, comma: () => false })[0]!;
  }

  #list(): readonly IndexRange[] {
    const isSet = this.#take(/\\?\{ */y) !== undefined;
    const listed = parseList({
      term: () => this.#process(),
      rangeSign: () => this.#takeRange(),
      comma: () => this.#take(/, */y) !== undefined,
      // If the processes start at p1, then `p_1,…,p_0` can only be the empty list.
      countsDown: (from, to) =>
        !(this.first === 1 && from.text === '1' && to.text === '0') && lacksRoomUpwards(from, to),
    });
    if (isSet && !this.#take(/ *\\?\}/y)) throw this.#fault('a comma or a closing brace');
    return listed;
  }

  /** Returns the sign of a range, if one follows. */
  #takeRange(): string | undefined {
    const sign = this.#take(TO);
    this.isGeneral ||= sign !== undefined;
    return sign;
  }

  #process(expected = 'a process, as in "p_1" or "p_{k+1}"'): IndexSum {
    if (!this.#take(/[pP](?:_|(?=\d))/y)) throw this.#fault(expected);
    return this.#index('process');
  }

  /** A number, a letter, or a sum in braces. */
  #index(kind: IndexKind, single = SINGLE): IndexSum {
    if (!this.#take(/[{(] */y)) return this.#sum(kind, single);
    const index = this.#sum(kind, SPACED_SUM);
    this.#close();
    return index;
  }

  #close(): void {
    if (!this.#take(/ *[})]/y)) throw this.#fault('+, - or a closing brace');
  }

  #sum(kind: IndexKind, pattern: RegExp): IndexSum {
    const at = this.#typedOffset;
    const text = this.#take(pattern);
    if (text === undefined) throw this.#fault(AN_INDEX);
    this.isGeneral ||= /\D/.test(text);
    const sum = new IndexSum(text.replaceAll(' ', '').replace(/[−–]/g, '-'), at);
    this.#record(kind, text, sum.text);
    return sum;
  }

  /** Records the token that has just been taken. */
  #record(kind: NotationToken['kind'], typed: string, text = typed): void {
    const to = this.offset + this.#at;
    this.tokens.push({ kind, text, from: to - typed.length, to });
  }

  #sees(pattern: RegExp): boolean {
    pattern.lastIndex = this.#at;
    return pattern.test(this.edited.text);
  }

  #take(pattern: RegExp): string | undefined {
    if (!this.#sees(pattern)) return undefined;
    const found = this.edited.text.slice(this.#at, pattern.lastIndex);
    this.#at = pattern.lastIndex;
    return found;
  }

  get #isAtEnd(): boolean {
    return this.#at >= this.edited.text.length;
  }

  get #typedOffset(): number {
    return this.offset + this.edited.spanOf(this.#at).from;
  }

  #fault(expected: string, hint?: string): PatternFault {
    return new PatternFault(this.#typedOffset + 1, expected, hint);
  }
}
