import type { Execution } from '../../kernel/model/execution.js';
import { faultyIn } from '../../model/failures/omissions.js';
import type { FaultyDraft } from '../fix/draft.js';
import type { FaultCause } from './cause.js';
import { removingCrash, type WrittenCrash, writtenCrashes } from './written-crashes.js';

/** A process has been restored, but its crash is still written next to that of the next process. */
export function leftoverCrashCause(draft: FaultyDraft): FaultCause | undefined {
  const { fault, terms, failing, checked } = draft;
  if (fault.kind !== 'rejected' || fault.at.variables) return undefined;
  const { before, execution, fault: cause } = fault.rejected;
  if (!before || !execution) return undefined;

  const added = addedCrashes(before, execution);
  const isOneTooMany = cause.code === 'execution.too-many-crashes';
  if (!isOneTooMany && !('standings' in cause && added.length > 1)) return undefined;

  const crashesByTerm = terms.map(writtenCrashes);
  const earlier = crashesByTerm.slice(0, failing);
  const lastSeen = ({ process, round }: WrittenCrash): number =>
    earlier.findLastIndex((crashes) =>
      crashes.some(
        (crash) => crash.process.text === process.text && crash.round.text === round.text,
      ),
    );
  // Only a crash in round 1 hides an input. The proof brings the later ones back, one at a time.
  const mayBeInAnyRound = isOneTooMany && added.length > 1;
  const [leftover, other] = crashesByTerm[failing]!.filter(
    (crash) =>
      (mayBeInAnyRound || crash.round.text === '1') &&
      added.includes(Number(crash.process.text) - checked.first) &&
      lastSeen(crash) >= 0,
  ).sort((a, b) => lastSeen(b) - lastSeen(a));
  if (leftover === undefined || (other && lastSeen(other) === lastSeen(leftover))) return undefined;

  const copies: WrittenCrash[] = [];
  for (const crashes of crashesByTerm.slice(failing)) {
    const copy = crashes.find(({ span }) => span.typed === leftover.span.typed);
    if (copy === undefined) break;
    copies.push(copy);
  }

  const process = leftover.process.text;
  const lastCrashed = earlier.findLastIndex((crashes) =>
    crashes.some((crash) => crash.process.text === process),
  );
  const reason = `p${process} was restored on line ${terms[lastCrashed + 1]!.body.line}`;
  const lastLine = copies.at(-1)!.span.line;
  const place = lastLine > leftover.span.line ? `from here to line ${lastLine}` : 'here';
  return {
    hint: `${reason}, so it no longer crashes; delete "${leftover.span.typed}" ${place}`,
    reason,
    edits: copies.map(removingCrash),
    needsChange: true,
  };
}

/** The processes that crash in an execution, but are correct in the one before it. */
function addedCrashes(before: Execution, { crashes }: Execution): readonly number[] {
  const faulty = faultyIn(before);
  return crashes.map(({ process }) => process).filter((process) => !faulty.has(process));
}
