import type { FixEdit } from '../../support/input/diagnostic.js';
import { editedLines } from '../../support/input/fix.js';
import type { CheckedSource } from '../check/checked-chain.js';
import { linesIn } from '../check/draft-lines.js';
import { draftTerms } from './draft-terms.js';

/** Whether some edits put the first `≈` into a text. */
export function makesSketch(source: CheckedSource, edits: readonly FixEdit[]): boolean {
  const hasGap = (text: readonly string[]): boolean =>
    draftTerms(text, source).terms.some(({ sign }) => sign?.text === '≈');
  const lines = linesIn(source);
  return lines !== undefined && hasGap(editedLines(lines, edits)) && !hasGap(lines);
}
