import type { FixEdit } from '../../support/input/diagnostic.js';
import { codeOf } from '../faults/faults.js';
import { type FaultyDraft, lineNamingPn, settingField, tokensOf } from '../fix/draft.js';
import { countsFromOne } from '../fix/numbering.js';
import { OwnNotation } from '../fix/own-notation.js';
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
    ? {
        hint,
        edits: [settingField(lines, modelLine, 'first', 1)],
        needsChange: true,
        mayLeaveError: true,
      }
    : { hint, needsChange: true, isBeyondFix: true };
}

/** The author counts rounds from 0, or counts on through the chain although there is only one. */
export function roundNumberingCause(draft: FaultyDraft): FaultCause | undefined {
  const { fault, model, at } = draft;
  if (codeOf(fault) !== 'execution.round-range' || at.variables) return undefined;

  const edits = existingRoundEdits(draft);
  if (countsRoundsFromZero(draft)) {
    const hint = 'rounds count from 1, so the first one is round 1; add 1 to every round';
    return { hint, edits, needsChange: true };
  }

  // A single round that is too late may be a typo, which is left to the search.
  if (model.rounds !== 1 || edits.length < 2) return undefined;
  const hint = 'every execution has only round 1, so use that round for every failure';
  return { hint, edits, needsChange: true };
}

/** The edits that make every round of a draft one of its model's. */
export function existingRoundEdits(draft: FaultyDraft): readonly FixEdit[] {
  const notation = new OwnNotation(draft);
  const shift = countsRoundsFromZero(draft) ? 1 : 0;
  return tokensOf(draft, 'round').flatMap((token) => {
    const written = Number(token.text);
    const round = Math.min(Math.max(written + shift, 1), draft.model.rounds);
    return Number.isNaN(written) || round === written ? [] : notation.edit(token, `${round}`);
  });
}

function countsRoundsFromZero(draft: FaultyDraft): boolean {
  const rounds = tokensOf(draft, 'round').map(({ text }) => Number(text));
  return rounds.includes(0) && rounds.every((round) => round < draft.model.rounds);
}
