import type { FixEdit } from '../../support/input/diagnostic.js';

/** The author's mistake, in the lecture's terms. Its texts have no full stop. */
export interface FaultCause {
  /** Names the mistake, and says what to do about it. */
  readonly hint: string;
  /** Only names the mistake. It introduces an edit that may not follow the hint. */
  readonly reason?: string | undefined;
  /** The edits that do what the hint says. They have not been tried yet. */
  readonly edits?: readonly FixEdit[] | undefined;
  /** Set if no edit can help, so that any fix would lead away from the proof. */
  readonly isBeyondFix?: true;
}

/** The cause whose hint is a reason and a remedy. */
export function causeWith(reason: string, remedy: string): FaultCause {
  return { hint: `${reason}; ${remedy}`, reason };
}
