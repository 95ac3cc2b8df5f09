import { itemAt } from '../../support/collections/item-at.js';
import type { Diagnostic } from '../../support/input/diagnostic.js';
import type { RejectedChain } from '../check/checked-chain.js';
import { withLaterErrors } from '../check/later-errors.js';
import { asPieces } from '../check/pieces.js';
import { explainFaults, type Hints, ON_MODEL_LINE } from '../faults/explain-fault.js';
import { isForbiddenGap } from '../faults/faults.js';
import type { FaultCause } from './cause.js';
import { causesOf } from './causes.js';

/** The errors of a rejected chain, with their causes. It has no edits. */
export interface Diagnosis {
  /** The check whose faults are explained. For a chain in pieces, it has read them separately. */
  readonly shown: RejectedChain;
  /** Whether the text is several chains that do not join. */
  readonly isInPieces: boolean;
  /** One for each of those faults, with processes numbered as in the text. */
  readonly diagnostics: readonly [Diagnostic, ...Diagnostic[]];
  /** For each diagnostic, its cause if one is known. The cause's hint replaces the usual one. */
  readonly causes: readonly (FaultCause | undefined)[];
}

/**
 * Explains a rejected chain. This takes little time, because it tries no fixes.
 * @param renumbering says how the author can number the processes from p1
 */
export async function diagnosisOf(
  checked: RejectedChain,
  hints: Hints = 'all',
  renumbering = ON_MODEL_LINE,
): Promise<Diagnosis> {
  const pieces = await asPieces(checked);
  const shown = pieces ?? checked;
  const isInPieces = pieces !== undefined;
  const causes = hints === 'all' ? await causesOf(shown, renumbering) : [];

  const explained = explainFaults(shown.faulty, shown.requirements, hints, renumbering);
  const [first, ...others] = explained.map(
    (diagnostic, index): Diagnostic => ({
      ...diagnostic,
      ...(causes[index] && { hint: causes[index].hint }),
      // The kernel only knows that a ≈ is no single link, which is not what its author has claimed.
      ...(isForbiddenGap(itemAt(shown.faulty.faults, index)) && { code: 'claim.gap' }),
    }),
  );
  const diagnostics = [withLaterErrors(first!, shown.source), ...others] as const;
  return { shown, isInPieces, diagnostics, causes };
}

/** The first error of a chain that a command cannot use. */
export async function firstErrorOf(
  checked: RejectedChain,
  renumbering: string,
): Promise<Diagnostic> {
  const faulty = { ...checked.faulty, faults: [checked.faulty.faults[0]] as const };
  return (await diagnosisOf({ ...checked, faulty }, 'all', renumbering)).diagnostics[0];
}
