import type { CheckedChain } from '../../proof/check/checked-chain.js';
import { positionOf } from '../../proof/faults/faults.js';
import { isLasting, predicateOf } from '../../proof/verdict/explain-shortfall.js';
import type { TextNoun } from '../../proof/verdict/goal.js';
import type { FinalVerdict, Shortfall } from '../../proof/verdict/judge.js';
import type { Position } from '../../support/input/diagnostic.js';

/* How a figure or a document says that the chain in it is no finished proof. */

export const SKETCH_CAPTION =
  'This is a sketch, in which each ≈ stands for a chain of links that is left out.';

/** For a figure that shows the links which sameview put into the gaps. */
export const FILLED_SKETCH_CAPTION =
  'This is a sketch and not a finished proof, because sameview had to fill its gaps.';

/** What a figure or a document says about the file that it comes from. */
export interface ProofStatus {
  /** The fact that scenarios record. */
  readonly name: CheckedChain['status'];
  /** A line for standard error that keeps the result from passing for a finished proof. */
  readonly note: string;
}

interface JudgedFile {
  readonly status: CheckedChain['status'];
  readonly verdict: FinalVerdict;
}

interface StatusDetails {
  /** Whether a figure shows a contradiction, which it may although the chain has other ends. */
  readonly hasContradiction?: boolean;
  /** Where the chain is rejected or cannot be decided. */
  readonly at?: Position | undefined;
  readonly noun?: TextNoun;
}

/** Words a file's verdict. A proof needs no note, and neither does the start of a long chain. */
export function proofStatus(file: JudgedFile, details: StatusDetails = {}): ProofStatus {
  const { status, verdict } = file;
  const note = noteOn(file, details);
  const isDemoted =
    status === 'proof' && (verdict.word === 'unfinished' || verdict.word === 'rejected');
  return { name: isDemoted ? verdict.word : status, note: note ? `note: ${note}\n` : '' };
}

function noteOn({ status, verdict }: JudgedFile, details: StatusDetails): string | undefined {
  const place = details.at ? ` on line ${details.at.line}` : '';
  if (status === 'undecided') {
    return place && `this is at best a sketch, because its gap${place} is undecided`;
  }
  if (verdict.word === 'accepted') {
    return undefined;
  }

  const [shortfall] = verdict.shortfalls;
  return shortfall
    ? noteOnShortfall(shortfall, details)
    : `this chain is ${verdict.word}${place}; "sameview check" shows why`;
}

function noteOnShortfall(
  shortfall: Shortfall,
  { hasContradiction, noun = 'file' }: StatusDetails,
): string {
  if (isLasting(shortfall)) {
    return `this proof is unfinished, because the ${noun} ${predicateOf(shortfall)}`;
  }
  if (shortfall.kind === 'gap') {
    return 'this is a sketch and not a finished proof, because it leaves out links';
  }
  return hasContradiction
    ? 'this chain reaches a contradiction, but does not start and end as a proof of the ' +
        'lower bound must; "sameview check" shows what to change'
    : 'this chain is unfinished, because its ends do not prove the lower bound';
}

/** Where a chain is rejected or cannot be decided. */
export function placeOf(checked: CheckedChain): Position | undefined {
  if (checked.status === 'undecided') return checked.diagnostic.at;
  return checked.status === 'rejected' ? positionOf(checked.faulty.faults[0]) : undefined;
}

/** For a figure that may show no gap of its chain. */
export const SKETCH_REMARK = 'The chain is a sketch, because it leaves out links.';
