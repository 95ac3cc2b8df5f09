import { CLAUSE_START, type ClauseCondition } from '../../model/notation/clause.js';
import { INDEX_TERM, type IndexSum } from '../../model/notation/index-expression.js';
import { NAME_LETTER } from '../../model/notation/letters.js';
import type { ParsedExecution } from '../../model/notation/parse.js';
import type { TextLine } from '../../support/input/lines.js';

/**
 * One step of a line such as `α^0 ≈ α_2^0 ~p1 100 p0@1`: a sign, perhaps a witness, and the text up
 * to the next sign. Offsets count from 0.
 */
export interface LineTerm {
  /** Undefined for the text before a line's first sign. The text of a clause includes its `for`. */
  readonly sign: '~' | '≈' | '=' | ':=' | 'for' | undefined;
  /** The offset of the sign, or of the text if there is no sign. */
  readonly signAt: number;
  /** The offset after the sign and its witness. */
  readonly signEnd: number;
  /** The index of the witness as written, such as `1` or `n-1`. */
  readonly witness: string | undefined;
  /** An execution, a name or an ellipsis, unless it is mistyped. */
  readonly text: string;
  readonly textAt: number;
  /** Set for a clause that comes before its statement, as in `for all k: A_k ~ B_k`. */
  readonly isLeading?: true | undefined;
}

/** A term of a line, and what its text stands for. */
export interface ParsedTerm extends Omit<LineTerm, 'witness'> {
  readonly line: TextLine;
  readonly witness: IndexSum | undefined;
  readonly value:
    | ParsedExecution
    | { readonly kind: 'clause'; readonly conditions: readonly ClauseCondition[] }
    | { readonly kind: 'ellipsis' };
  /** The line's comment, if this is its last term. */
  readonly comment?: string | undefined;
}

const SUM = `${INDEX_TERM}(?: ?[+-] ?${INDEX_TERM}){0,4}`;
const WITNESS = String.raw`p(\d+)|p_\{(?!\d+\})(${SUM})\}|p_([a-oq-z])`;
const SIGN = new RegExp(`([~≈])(?:${WITNESS})?|:?=`, 'g');

/** Splits a line without a comment at its signs. */
export function* termsOf(line: string): Generator<LineTerm> {
  const at = line.search(CLAUSE_START);
  if (at < 0) return yield* stepsOf(line);
  const clauseUpTo = (end: number): LineTerm => {
    const text = line.slice(at, end);
    return { sign: 'for', signAt: at, signEnd: at, witness: undefined, text, textAt: at };
  };
  const steps = line.slice(0, at).trimEnd();
  const end = steps === '' ? line.search(END_OF_LEADING_CLAUSE) : -1;
  if (end >= 0) {
    yield { ...clauseUpTo(end), isLeading: true };
    const rest = line.slice(end).replace(/^:/, '').padStart(line.length);
    // Only one clause leads, so a line of many cannot make this recurse deeply.
    const trailing = rest.search(CLAUSE_START);
    return yield* trailing < 0 || rest.slice(0, trailing).trim() === ''
      ? stepsOf(rest)
      : termsOf(rest);
  }
  yield* stepsOf(/[,;]$/.test(steps) ? steps.slice(0, -1).trimEnd() : steps);
  yield clauseUpTo(line.length);
}

/** A clause has neither a colon nor a name. */
const END_OF_LEADING_CLAUSE = new RegExp(String.raw`:(?!=)|(?<![a-zA-Z\\])${NAME_LETTER}`, 'u');

function* stepsOf(line: string): Generator<LineTerm> {
  const start = line.search(/\S|$/);
  let head: Omit<LineTerm, 'text' | 'textAt'> = {
    sign: undefined,
    signAt: start,
    signEnd: start,
    witness: undefined,
  };
  const termUpTo = (end: number): LineTerm => {
    const text = line.slice(head.signEnd, end);
    const indent = text.search(/[^ \t]|$/);
    const { sign, signAt, signEnd, witness } = head;
    const textAt = signEnd + indent;
    return { sign, signAt, signEnd, witness, text: text.slice(indent).trimEnd(), textAt };
  };
  for (const match of line.matchAll(SIGN)) {
    const { 0: whole, 1: sign = whole, 2: number, 3: sum, 4: variable, index: signAt } = match;
    if (head.sign || signAt > start) yield termUpTo(signAt);
    const witness = number ?? sum?.replaceAll(' ', '') ?? variable;
    head = { sign: sign as LineTerm['sign'], signAt, signEnd: signAt + whole.length, witness };
  }
  if (start < line.length) yield termUpTo(line.length);
}
