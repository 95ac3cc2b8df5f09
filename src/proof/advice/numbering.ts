import { type FaultyDraft, lineNamingPn, tokensOf } from '../fix/draft.js';
import { countsFromOne, statingFirst } from '../fix/numbering.js';
import type { FaultCause } from './cause.js';

/**
 * A link may fail only because its author counts from p1, which the rest of the draft then shows.
 * @param renumbering says how the author can number the processes from p1
 */
export async function numberingCause(
  draft: FaultyDraft,
  renumbering: string,
): Promise<FaultCause | undefined> {
  const { fault, model, checked, lines, modelLine } = draft;
  const isLink = fault.kind === 'rejected' && 'standings' in fault.rejected.fault;
  if (!isLink || checked.first === 1) return undefined;

  const last = `p${model.n}`;
  const remedy = `to number the processes p1 to ${last}, ${renumbering}`;
  const line = lineNamingPn(draft);
  if (line !== undefined) {
    const hint = `line ${line} names ${last}; ${remedy}`;
    return { hint, reason: hint };
  }
  // If a draft names only witnesses, one of them may just as well be a slip, so the search decides.
  const namesFailures = tokensOf(draft, 'process').length > 0;
  if (!namesFailures || !(await countsFromOne(draft))) return undefined;

  const hint = `this chain never names p0, and seems to count from p1; ${remedy}`;
  // Without a model line, the numbering is an option, which no edit can set.
  return modelLine
    ? { hint, edits: [statingFirst(lines, modelLine, 1)], needsChange: true, mayLeaveError: true }
    : { hint, needsChange: true, isBeyondFix: true };
}
