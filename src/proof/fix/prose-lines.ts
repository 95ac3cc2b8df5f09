import { isExecution } from '../../model/notation/parse.js';
import { endsWithSign, plainNotation } from '../read/markup/markup.js';

/* Tells prose from mistyped notation. Where both are possible, the text counts as notation. */

const FIRST_WORD = /^\s*(?!for\b)\p{L}+(?:['’-]\p{L}+)*(?:[\s:,.;!?]|$)/iu;
const STEP_SIGN = /[~≈<≤@]|:=/;

/**
 * Whether an unreadable line, without its comment, is prose.
 * @param n the number of processes, unless the line is above the model line
 */
export function isProse(line: string, n?: number): boolean {
  const afterTitle = line.slice(line.indexOf(':') + 1);
  if (/[\^_]/.test(afterTitle) && mayBeNotation(afterTitle, n)) {
    return false;
  }

  // Without its markup, a line may turn out to have a sign.
  const hasOnlyWords = (text: string): boolean => !STEP_SIGN.test(text) && !mayBeNotation(text, n);
  return FIRST_WORD.test(line) && hasOnlyWords(line) && hasOnlyWords(plainNotation(line));
}

const REMARK = /(?<=\s)\(((?:[^()]|\([^()]*\))*)\)[.,;]?$/;
const CLAIM_IN_REMARK = /\b(?:for|if|witness)\b/i;

/** Returns the offset of the remark in parentheses that ends a step, if it has one. */
export function remarkOffset(line: string, n: number): number | undefined {
  const match = REMARK.exec(line);
  if (match === null) {
    return undefined;
  }

  const [, remark = ''] = match;
  const step = line.slice(0, match.index).trim();
  const followsStep = step !== '' && !endsWithSign(step);
  const isLabel = isExecution(remark);
  const isRemark = !CLAIM_IN_REMARK.test(remark) && (isLabel || !mayBeNotation(remark, n));
  return followsStep && isRemark ? match.index : undefined;
}

/** A word that is not part of a name such as `alpha^0`, or of a field such as `rounds=2`. */
const WORD = /(?<![\p{L}\\^_]|=\s*)\p{L}{2,}(?![\p{L}^_]|\s*=)/gu;
const KEYWORD = /^(?:all|and|any|each|every|in|with|rounds|sameview|sim|approx)$/;
const FORMULA = /[=<>≤≥≠∈^_@]|(?:all|any|each|every) [a-z]\b|^\s*(?:sameview|sim|approx)\b/;

/**
 * Whether a text has no ordinary word, or a formula and only one. That word may be a misspelt
 * `for`, sign or key, as in `fro j > 0`, `aprox 100` or `model n=3 f=1`.
 */
function mayBeNotation(text: string, n: number | undefined): boolean {
  const words = (text.match(WORD) ?? []).filter((word) => !KEYWORD.test(word));
  const hasInputs = text.match(/\b\d+\b/g)?.some((digits) => digits.length === n) ?? false;
  return words.length === 0 || (words.length === 1 && (hasInputs || FORMULA.test(text)));
}
