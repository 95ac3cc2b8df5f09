import type { CheckedChain } from '../../proof/check/checked-chain.js';
import { positionOf } from '../../proof/faults/faults.js';
import type { Position } from '../../support/input/diagnostic.js';

/* How a figure or a document says that the chain in it is no finished proof. */

export const SKETCH_CAPTION =
  'This is a sketch, in which each ≈ stands for a chain of links that is left out.';

/** For a figure that shows the links which sameview put into the gaps. */
export const FILLED_SKETCH_CAPTION =
  'This is a sketch and not a finished proof, because sameview had to fill its gaps.';

/** A line for standard error. A proof needs none, and neither does the start of a long chain. */
export function statusNote(status: CheckedChain['status'], at?: Position): string {
  const place = at ? ` on line ${at.line}` : '';
  switch (status) {
    case 'sketch':
      return 'note: this is a sketch and not a finished proof, because it leaves out links\n';
    case 'undecided':
      return at ? `note: this is at best a sketch, because its gap${place} is undecided\n` : '';
    case 'unfinished':
      return 'note: this chain is unfinished, because its ends do not prove the lower bound\n';
    case 'rejected':
      return `note: this chain is rejected${place}; "sameview check" shows why\n`;
    default:
      return '';
  }
}

/** The same for a figure, which may show a contradiction although the chain has other ends. */
export function figureStatusNote(
  status: CheckedChain['status'],
  {
    hasContradiction,
    at,
  }: { readonly hasContradiction: boolean; readonly at?: Position | undefined },
): string {
  if (status !== 'unfinished' || !hasContradiction) return statusNote(status, at);
  return (
    'note: this chain reaches a contradiction, but does not start and end as a proof of the ' +
    'lower bound must; "sameview check" shows what to change\n'
  );
}

/** Where a chain is rejected or cannot be decided. */
export function placeOf(checked: CheckedChain): Position | undefined {
  if (checked.status === 'undecided') return checked.diagnostic.at;
  return checked.status === 'rejected' ? positionOf(checked.faulty.faults[0]) : undefined;
}

/** For a figure that may show no gap of its chain. */
export const SKETCH_REMARK = 'The chain is a sketch, because it leaves out links.';
