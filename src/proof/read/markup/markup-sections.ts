import type { TextSpan } from '../../../support/input/edited-text.js';
import { SIMILAR } from './markup-rules.js';

/** Maximum length of a text to which the markup rules apply, because some take quadratic time. */
export const MAX_MARKUP_LENGTH = 2000;

/** A sign other than `~`, with the command that encloses it. */
const SIGN = String.raw`\\(?:overset|stackrel)\{p|\\[a-z]+\{${SIMILAR}|(?!~)${SIMILAR}`;

/** A `~` that touches a LaTeX sign is a space, and must stay in that sign's section. */
const STEP_START = String.raw`(?<!~)(?=~*(?:${SIGN}))|(?<=\s)(?=~)|(?<=\d)(?=~p\d)`;

const BRACE_OR_STEP = new RegExp(String.raw`[\{\}]|${STEP_START}`, 'gu');

/**
 * Divides a line into sections of whole steps, each of which can be rewritten on its own. Only a
 * single step can make a section longer than `MAX_MARKUP_LENGTH`.
 */
export function sectionsOf(text: string): readonly TextSpan[] {
  const sections: TextSpan[] = [];
  let from = 0;
  let to = 0;
  for (const stepEnd of stepEndsIn(text)) {
    if (stepEnd - from > MAX_MARKUP_LENGTH && to > from) {
      sections.push({ from, to });
      from = to;
    }
    to = stepEnd;
  }
  return [...sections, { from, to }];
}

function* stepEndsIn(text: string): Generator<number> {
  let depth = 0;
  for (const { 0: brace, index } of text.matchAll(BRACE_OR_STEP)) {
    if (brace !== '') {
      depth += brace === '{' ? 1 : -1;
    } else if (depth === 0 && !looksLikeLineEnd(text, index)) {
      yield index;
    }
  }
  yield text.length;
}

/** Some rules skip an equation number or punctuation, but must do so only at the end of a line. */
function looksLikeLineEnd(text: string, offset: number): boolean {
  return /(?:[.,]|\s\([\d.*]+[a-z]?\))[\s$]*$/.test(text.slice(Math.max(0, offset - 40), offset));
}
