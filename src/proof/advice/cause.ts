import type { FixEdit } from '../../support/input/diagnostic.js';

/** The author's mistake, in the lecture's terms. Its texts have no full stop. */
export interface FaultCause {
  /** Names the mistake, and says what to do about it. */
  readonly hint: string;
  /** Only names the mistake. It introduces an edit that may not follow the hint. */
  readonly reason?: string | undefined;
  /** The edits that do what the hint says. They have not been tried yet. */
  readonly edits?: readonly FixEdit[] | undefined;
  /** Set if those edits could hide a typo, so that an edit which completes the proof beats them. */
  readonly isSecondChoice?: true;
  /** Set if those edits change how every step is read, so they apply even if the error stays. */
  readonly mayLeaveError?: true;
  /** Set if the reason is worth knowing above any edit, and not only above one that adds links. */
  readonly isAlwaysNamed?: true;
  /** Set if the line itself must change, so that added links would lead away from the proof. */
  readonly needsChange?: true;
  /** The processes of which the hint asks to restore one. A plan must then do that first. */
  readonly toRestore?: readonly number[];
  /** Whether the planner can add the lines that the hint asks for, one at a time. */
  readonly hasNextLine?: boolean;
  /** Set if the text needs another argument, for which the commands offer a starter. */
  readonly needsInduction?: true;
  /** Set if no other edit can help, so that any guess would lead away from the proof. */
  readonly isBeyondFix?: true;
}

/** The cause whose hint is a reason and a remedy. */
export function causeWith(reason: string, remedy: string): FaultCause {
  return { hint: `${reason}; ${remedy}`, reason };
}
