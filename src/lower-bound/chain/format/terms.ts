import { INDEX } from '../../../model/notation/index-expression.js';

/**
 * One step of a line such as `α^0 ≈ α_2^0 ~p1 100 p0@1`: a sign, perhaps a witness, and the text up
 * to the next sign. Offsets count from 0.
 */
export interface LineTerm {
  /** Undefined for the text before a line's first sign. */
  readonly sign: '~' | '≈' | '=' | undefined;
  /** The offset of the sign, or of the text if there is no sign. */
  readonly signAt: number;
  /** The index of the witness as written, such as `1` or `n-1`. */
  readonly witness: string | undefined;
  /** An execution, a name or an ellipsis, unless it is mistyped. */
  readonly text: string;
  readonly textAt: number;
}

const WITNESS = String.raw`p(\d+)|p_\{(?!\d+\})(${INDEX})\}|p_([a-z])`;

const TERM = new RegExp(
  String.raw`(?:([~≈])(?:${WITNESS})?[ \t]*|(=)[ \t]*|^\s*(?=[^\s~≈=]))([^~≈=]*)`,
  'g',
);

/** Splits a line without a comment at its signs. */
export function* termsOf(line: string): Generator<LineTerm> {
  for (const match of line.matchAll(TERM)) {
    const [whole, relation, number, sum, variable, equals, text = ''] = match;
    const sign = (relation ?? equals) as LineTerm['sign'];
    const textAt = match.index + whole.length - text.length;
    const witness = number ?? sum ?? variable;
    yield { sign, signAt: sign ? match.index : textAt, witness, text: text.trimEnd(), textAt };
  }
}

/** Whether a term's text stands for executions that are left out. */
export function isEllipsis(text: string): boolean {
  return /^(?:\.{3}|[…⋯⋮]|\\[clv]?dots[bc]?)$/.test(text);
}
