import type { FixEdit } from '../../support/input/diagnostic.js';
import { codeIn, type FaultyDraft } from './draft.js';

/** The sign of a step as its author typed it, in plain notation or in TeX. */
export interface TypedSign extends FixEdit {
  readonly sign: string;
  /** Such as `p1` or `_{p_i}`, or else empty. */
  readonly witness: string;
}

const BRACED = String.raw`\{(?:[^{}]|\{[^{}]*\})*\}`;
const WITNESS = String.raw` ?_?(?:${BRACED}|p_?(?:${BRACED}|\d+|[a-z])|[pₚ][₀-₉]+)`;
const SIGN = new RegExp(String.raw`([~≈∼˜⁓〜]|\\(?:sim|approx)(?![a-z]))(${WITNESS})?`, 'gi');

/** The sign of the step that has the error, as an edit that changes nothing yet. */
export function typedSign({ lines, at }: FaultyDraft): TypedSign | undefined {
  // Full-width characters become their usual forms, which take the same columns.
  const plain = codeIn(lines[at.line - 1]).replace(/[！-～]/g, (it) => it.normalize('NFKC'));
  const signs = [...plain.matchAll(SIGN)];
  const match = signs.findLast((it) => it.index < at.column) ?? signs[0];
  if (match === undefined) return undefined;
  const [text, sign = '', witness = ''] = match;
  return { line: at.line, column: match.index + 1, length: text.length, text, sign, witness };
}

/** The sign with this witness, in the author's notation. */
export function signWith({ sign, witness }: TypedSign, process: number): string {
  if (/^[ _{]*p[_{]*\d+\}*$/.test(witness) && (process < 10 || !/_\d/.test(witness)))
    return sign + witness.replace(/\d+/, String(process));
  return sign.length === 1 ? `${sign}p${process}` : `${sign}_{p_{${process}}}`;
}

export function replacingSign({ line, column, length }: TypedSign, text: string): FixEdit {
  return { line, column, length, text };
}
