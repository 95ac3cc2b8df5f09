import { type Definitions, isTextbookName } from '../../../model/notation/definitions.js';
import { parseTyped } from '../../../model/notation/parse.js';
import { ELLIPSIS } from '../../../model/notation/signs.js';
import { mayLackLink, type RejectedChain } from '../../../proof/check/checked-chain.js';
import { codeOf, type FaultyChain, positionOf } from '../../../proof/faults/faults.js';
import { plainNotation } from '../../../proof/read/markup/markup.js';
import { ONLY_ELLIPSIS } from '../../../proof/read/parse-line.js';
import { termsOf } from '../../../proof/read/terms.js';
import type { ReadingGuess } from '../../../support/input/reading.js';
import { visible } from '../../../support/text/escape.js';

/* Answers whose verdict a person should confirm. */

/** Whether each error is a missing link, or is on a line whose reading was guessed. */
export function mayFailByGuess({ faults }: FaultyChain, guesses: readonly ReadingGuess[]): boolean {
  return faults.every((fault) => {
    const line = positionOf(fault)?.line ?? 0;
    return guesses.some((it) => mayLackLink({ code: codeOf(fault) }) || it.touches(line));
  });
}

const ONE_EDIT = 'one edit completes the proof';

/**
 * Says so if one edit completes a chain with variables, and quotes the edit unless it does harm.
 * That gives away the answer, so it is only for the instructor.
 */
export async function completingEdit(checked: RejectedChain): Promise<string | undefined> {
  if (!checked.statements?.isOneChain) {
    return undefined;
  }
  const { findCompletion } = await import('../../../proof/fix/find-fix.js');
  const completion = await findCompletion(checked);
  if (!completion?.fix) {
    return completion && ONE_EDIT;
  }
  const { lines, removed = [] } = completion.fix;
  const edits = lines.map(({ line, text }) => `line ${line}: ${visible(text.trim())}`);
  const removals = removed.map(({ line }) => `remove line ${line}`);
  return `${ONE_EDIT} (${(edits.length > 0 ? edits : removals).join('; ')})`;
}

/**
 * Whether the only step in a text is an ellipsis, as in `α^0 ~ … ~ α_3^0`, and neither of its ends
 * is a name that the author has defined.
 */
export function isOneEllipsis(text: string, definitions: Definitions): boolean {
  if (!new RegExp(ELLIPSIS).test(text)) return false;
  const lines = text.replace(/[#%].*/g, '').split('\n');
  const steps = lines
    .flatMap((line) => [...termsOf(plainNotation(line))])
    .filter((it) => it.sign !== 'for');
  const isEllipsis = (i: number): boolean => ONLY_ELLIPSIS.test(steps[i]?.text ?? '');
  const ellipses = steps.filter((_, i) => isEllipsis(i) && !isEllipsis(i - 1));
  const links = steps.filter(
    ({ sign }, i) => (sign === '~' || sign === '≈') && !isEllipsis(i) && !isEllipsis(i - 1),
  );
  const ends = steps.filter((_, i) => isEllipsis(i - 1) || isEllipsis(i + 1));
  const hasOwnEnd = ends.some((it) => isOwnName(it.text, definitions));
  return ellipses.length === 1 && links.length === 0 && !hasOwnEnd;
}

function isOwnName(text: string, definitions: Definitions): boolean {
  const parsed = parseTyped(text);
  if (parsed.kind !== 'pattern' || parsed.pattern.start.kind !== 'name') return false;
  const name = parsed.pattern.start;
  return definitions.isOwn(name) || !isTextbookName(name);
}
