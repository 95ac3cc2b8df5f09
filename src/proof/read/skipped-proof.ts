import { parseClause } from '../../model/notation/clause.js';
import { isExecution } from '../../model/notation/parse.js';
import { PatternFault } from '../../model/notation/parse-pattern.js';
import type { Position } from '../../support/input/diagnostic.js';
import { FORMATS } from '../../support/input/format.js';
import { normalizeModelLine, readModelLine } from '../../support/input/header.js';
import { textLine } from '../../support/input/lines.js';
import type { Reading } from '../../support/input/reading.js';
import { plainNotation } from './markup.js';
import { modelGrammar } from './model-line.js';
import { ONLY_ELLIPSIS } from './parse-line.js';
import { type LineTerm, termsOf } from './terms.js';

/**
 * Finds a second proof among the lines that lenient reading has skipped as prose. A line counts
 * only if all of it is a model line or a chain, so a sentence that mentions α^0 ~ α^n does not.
 */
export function skippedProofAt({ skippedLines }: Reading): Position | undefined {
  for (const [line, typed] of skippedLines) {
    const text = plainNotation(typed);
    const nextText = plainNotation(skippedLines.get(line + 1) ?? '');

    // A single execution could be a course number, but two in a row are a chain without signs.
    const startsList = isExecution(text.trim()) && isExecution(nextText.trim());
    if (startsList || isModelLine(typed) || isModelLine(text) || isChainLine(text)) {
      return { line, column: typed.search(/\S/) + 1 };
    }
  }
  return undefined;
}

function isModelLine(text: string): boolean {
  const line = textLine(normalizeModelLine(text), 1);
  const grammar = modelGrammar(FORMATS.chain.latest, {});
  return line !== undefined && readModelLine(line, grammar).kind === 'model';
}

function isChainLine(text: string): boolean {
  const terms = [...termsOf(text)];
  const hasLink = terms.some(({ sign }) => sign === '~' || sign === '≈');
  return hasLink && terms.every(isNotation);
}

function isNotation({ sign, text }: LineTerm, index: number, terms: readonly LineTerm[]): boolean {
  if (sign === 'for') {
    return !(parseClause(text, 0) instanceof PatternFault);
  }
  // A wrapped chain may break after its sign.
  const isLineEnd = text === '' && index > 0 && index === terms.length - 1;
  return isLineEnd || ONLY_ELLIPSIS.test(text) || isExecution(text);
}
