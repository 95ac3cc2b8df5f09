import { parseClause } from '../../model/notation/clause.js';
import { isExecution } from '../../model/notation/parse.js';
import { PatternFault } from '../../model/notation/parse-pattern.js';
import type { Position } from '../../support/input/diagnostic.js';
import type { Reading } from '../../support/input/reading.js';
import { indexOfJsonProof } from '../../support/input/recognition/declaration.js';
import { WINDOW_LINE } from '../../support/input/recognition/recognize.js';
import { plainNotation } from './markup/markup.js';
import { isModelLine } from './model-line.js';
import { ONLY_ELLIPSIS } from './parse-line.js';
import { type LineTerm, termsOf } from './terms.js';

/**
 * Finds a second proof, in any format, among the lines that lenient reading has skipped as prose.
 * A sentence that only mentions α^0 ~ α^n, or the name of a format, does not count.
 */
export function skippedProofAt({ skippedLines }: Reading): Position | undefined {
  const hasJsonBody = [...skippedLines.values()].some((text) => JSON_BODY.test(text));
  for (const [line, typed] of skippedLines) {
    const nextLine = skippedLines.get(line + 1) ?? '';
    if (startsTextProof(typed, nextLine) || (hasJsonBody && declaresJsonProof(typed, nextLine))) {
      return { line, column: typed.search(/\S/) + 1 };
    }
  }
  return undefined;
}

/** Every proof in JSON has one of these fields. */
const JSON_BODY = /["“](?:model|theorem)["”]\s*:/;

function declaresJsonProof(line: string, nextLine: string): boolean {
  const index = indexOfJsonProof(`${line} ${nextLine}`);
  return index >= 0 && index < line.length;
}

/** Whether all of a line is a model line, a chain, or a step of a proof in another text format. */
function startsTextProof(typed: string, nextLine: string): boolean {
  const text = plainNotation(typed);
  // A single execution could be a course number, but two in a row are a chain without signs.
  const startsList = isExecution(text.trim()) && isExecution(plainNotation(nextLine).trim());
  const startsTheorem = THEOREM_HEADING.test(typed) && LEMMA_STEP.test(nextLine);
  return (
    startsList ||
    startsTheorem ||
    WINDOW_LINE.test(typed) ||
    isModelLine(typed) ||
    isModelLine(text) ||
    isChainLine(text)
  );
}

const THEOREM_HEADING = /^\s*theorem:\s*$/;
const LEMMA_STEP = /^\s+for each\b.*:\s*$/;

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
