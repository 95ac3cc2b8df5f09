import { editedLines } from '../../support/input/fix.js';
import { type ChainFault, codeOf, type FaultyChain, positionOf } from '../faults/faults.js';
import { checkAgain } from './check-again.js';
import type { CheckedSource, RejectedChain } from './checked-chain.js';
import { linesIn } from './draft-lines.js';

// A piece is a part of a chain that no ~ or ≈ joins to the rest.

/**
 * Reads a chain whose pieces do not join as separate statements, which finds their first false
 * link, or else the missing one. Undefined for any other error, and if the lines only lack their ~.
 */
export function asPieces(checked: RejectedChain): Promise<RejectedChain | undefined> {
  const pieces = CHECKED_PIECES.get(checked.faulty) ?? checkPieces(checked);
  CHECKED_PIECES.set(checked.faulty, pieces);
  return pieces;
}

/** The verdict and the diagnosis both ask about the pieces of the same chain. */
const CHECKED_PIECES = new WeakMap<FaultyChain, Promise<RejectedChain | undefined>>();

async function checkPieces({
  source,
  faulty,
  requirements,
}: RejectedChain): Promise<RejectedChain | undefined> {
  if (!source?.hasPieces || !faulty.faults.some(startsPiece)) return undefined;
  const claim = requirements.from && requirements.to ? requirements.claim : 'bound';
  const checked = await checkAgain(source, {
    asStatements: true,
    gaps: 'reject',
    goal: source.goal,
    requirements: { ...source.options.requirements, claim },
  });
  if (checked.status !== 'rejected') return undefined;
  const hasFalseLink = codeOf(checked.faulty.faults[0]).startsWith('link.');
  return hasFalseLink || !(await lacksOnlySigns(source)) ? checked : undefined;
}

function startsPiece(fault: ChainFault): boolean {
  return fault.kind === 'unreadable' && fault.startsPiece === true;
}

/** Whether a ~ before each piece would be a valid link. That is assumed if a text is too long. */
async function lacksOnlySigns(source: CheckedSource): Promise<boolean> {
  const lines = linesIn(source);
  if (lines === undefined) return true;
  const faultsIn = async (text: string): Promise<readonly ChainFault[]> => {
    const checked = await checkAgain({ ...source, text }, { all: true, gaps: 'reject' });
    return checked.status === 'rejected' ? checked.faulty.faults : [];
  };
  const starts = (await faultsIn(lines.join('\n')))
    .filter(startsPiece)
    .map((it) => positionOf(it)!);
  const edits = starts.map((at) => ({ ...at, length: 0, text: '~ ' }));
  const faults = await faultsIn(editedLines(lines, edits).join('\n'));
  return !faults.some(
    (it) => codeOf(it).startsWith('link.') && starts.some((at) => at.line === positionOf(it)?.line),
  );
}
