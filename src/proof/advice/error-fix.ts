import type { Diagnostic, FixEdit } from '../../support/input/diagnostic.js';
import { fixOf } from '../../support/input/fix.js';
import { capitalize } from '../../support/text/capitalize.js';
import { mayLackLink, type RejectedChain } from '../check/checked-chain.js';
import type { ChainFault } from '../faults/faults.js';
import { draftOf, type FaultyDraft } from '../fix/draft.js';
import { findFix, type TriedFix } from '../fix/find-fix.js';
import { EditGate } from '../fix/gate.js';
import { type HintedFix, hintedFix } from '../fix/hinted-fix.js';
import type { FaultCause } from './cause.js';
import type { Diagnosis } from './diagnosis.js';
import { remedyEdits } from './remedy.js';

/** An error with the edit that removes it, and a hint that introduces that edit. */
export type FixedError = Diagnostic & Required<Pick<Diagnostic, 'fix'>>;

/**
 * Returns the error with this index and its fix, if there is one. That is the edit that its hint
 * spells out, unless the search finds one that completes the proof.
 */
export async function errorFix(
  { shown, diagnostics, causes }: Diagnosis,
  index: number,
): Promise<FixedError | undefined> {
  const diagnostic = diagnostics[index];
  const fault = shown.faulty.faults[index];
  const cause = causes[index];
  if (!diagnostic || !fault) {
    return undefined;
  }

  const hinted = await tryHint(shown, fault, cause);
  // Edits that are a second choice may hide a typo, so the search runs even if they succeed.
  if (cause?.isBeyondFix || (hinted?.completesProof && !cause?.isSecondChoice)) {
    return hinted && withHintedFix(diagnostic, hinted);
  }

  const searched = await findFix(shown, fault, { needsChange: cause?.needsChange });
  if (hinted && !searched?.completesProof) {
    return withHintedFix(diagnostic, hinted);
  }
  if (searched === undefined) {
    return undefined;
  }
  return { ...diagnostic, hint: hintFor(searched, cause, diagnostic), fix: searched.fix };
}

function withHintedFix(diagnostic: Diagnostic, { fix, outcome }: HintedFix): FixedError {
  return { ...diagnostic, ...(outcome && { hint: `${diagnostic.hint}. ${outcome}` }), fix };
}

/** Tries the edit that the cause spells out, or else the one that the reader's hint does. */
async function tryHint(
  checked: RejectedChain,
  fault: ChainFault,
  cause: FaultCause | undefined,
): Promise<HintedFix | undefined> {
  const hasRemedy = fault.kind === 'unreadable' && fault.remedy !== undefined;
  const spellsOutEdits = cause ? cause.edits !== undefined : hasRemedy;
  if (!spellsOutEdits) {
    return undefined;
  }

  const draft = draftOf(checked, fault);
  if (draft === undefined) {
    return undefined;
  }

  const edits = cause?.edits ?? (await remedyEdits(draft));
  if (edits === undefined) {
    return undefined;
  }

  const hinted = await hintedFix(draft, edits);
  return hinted ?? (cause?.mayLeaveError && fixLeavingError(draft, edits));
}

async function fixLeavingError(
  draft: FaultyDraft,
  edits: readonly FixEdit[],
): Promise<HintedFix | undefined> {
  if (!(await new EditGate(draft).admits(edits))) {
    return undefined;
  }
  const fix = fixOf(draft.lines, edits, draft.source.reading.lineEnd);
  return { fix, outcome: 'This error remains after that edit.', completesProof: false };
}

/** The hint above an edit that the search has found. It gives no advice that the edit ignores. */
function hintFor(
  { hint, addsLinks, isGuess }: TriedFix,
  cause: FaultCause | undefined,
  diagnostic: Diagnostic,
): string {
  // Why links are missing still applies, but the edit has its own way to supply them.
  if (cause?.reason && (addsLinks || mayLackLink(diagnostic))) {
    return `${cause.reason}. ${capitalize(hint)}`;
  }
  // The author may have meant what they wrote, so a guessed typo is only an alternative.
  if (cause && isGuess) {
    return `${cause.hint}. Or ${hint}`;
  }
  return cause?.isAlwaysNamed ? `${cause.reason}. ${capitalize(hint)}` : hint;
}
