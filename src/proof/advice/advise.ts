import type { Diagnostic } from '../../support/input/diagnostic.js';
import { capitalize } from '../../support/text/capitalize.js';
import { mayLackLink, type RejectedChain } from '../check/checked-chain.js';
import { explainFaults, type Hints, ON_MODEL_LINE } from '../faults/explain-fault.js';
import type { ChainFault } from '../faults/faults.js';
import { draftOf } from '../fix/draft.js';
import type { TriedFix } from '../fix/find-fix.js';
import type { HintedFix } from '../fix/hinted-fix.js';
import type { FaultCause } from './cause.js';
import { causesOf } from './causes.js';
import { asPieces } from './pieces.js';
import { remedyEdits } from './remedy.js';

/** What the author of a rejected chain is told. */
export interface ChainAdvice {
  /** The check whose faults are explained. For a chain in pieces, it has read them separately. */
  readonly shown: RejectedChain;
  /** Whether the text is several chains that do not join. */
  readonly isInPieces: boolean;
  /** One for each of those faults, with processes numbered as in the text. */
  readonly diagnostics: readonly [Diagnostic, ...Diagnostic[]];
  /** Whether the first hint names a cause, and is not just the usual one for its error. */
  readonly hasCause: boolean;
  /** For each diagnostic, its cause if one is known. */
  readonly causes: readonly (FaultCause | undefined)[];
}

/**
 * Explains a rejected chain. This takes little time, because it tries no fixes.
 * @param renumbering says how the author can number the processes from p1
 */
export async function adviseOn(
  checked: RejectedChain,
  hints: Hints = 'all',
  renumbering = ON_MODEL_LINE,
): Promise<ChainAdvice> {
  const pieces = await asPieces(checked);
  const shown = pieces ?? checked;
  const isInPieces = pieces !== undefined;
  const causes = hints === 'all' ? await causesOf(shown, renumbering) : [];
  const asWritten =
    isInPieces &&
    explainFaults(checked.faulty, checked.requirements, 'few').map(({ code, at }) => ({
      code,
      at,
    }));
  const [first, ...others] = explainFaults(
    shown.faulty,
    shown.requirements,
    hints,
    renumbering,
  ).map(
    (it, i): Diagnostic => ({
      ...it,
      ...(causes[i] && { hint: causes[i].hint }),
      ...(asWritten && { asWritten: i === 0 ? asWritten : [] }),
    }),
  );
  return {
    shown,
    isInPieces,
    diagnostics: [first!, ...others],
    hasCause: causes[0] !== undefined,
    causes,
  };
}

/**
 * The diagnostic with this index, which gets a fix if there is one. That is the edit that its hint
 * spells out, unless the search finds another that completes the proof.
 */
export async function withFix(
  { shown, diagnostics, causes }: ChainAdvice,
  index = 0,
): Promise<Diagnostic> {
  const diagnostic = diagnostics[index]!;
  const fault = shown.faulty.faults[index]!;
  const cause = causes[index];
  if (cause?.isBeyondFix) return diagnostic;

  const hinted = await tryHint(shown, fault, cause);
  // A new statement would hide a typo in an old one, so it is only the second choice.
  const isSettled = hinted?.completesProof && !mayLackLink(diagnostic);
  const { findFix } = await import('../fix/find-fix.js');
  const found = isSettled ? undefined : await findFix(shown, fault);

  if (hinted && !found?.completesProof) {
    const hint = hinted.outcome ? `${diagnostic.hint}. ${hinted.outcome}` : diagnostic.hint!;
    return { ...diagnostic, hint, fix: hinted.fix };
  }
  if (found === undefined) return diagnostic;
  return { ...diagnostic, hint: hintFor(found, cause, diagnostic), fix: found.fix };
}

/** Tries the edit that the cause spells out, or else the one that the reader's hint does. */
async function tryHint(
  checked: RejectedChain,
  fault: ChainFault,
  cause: FaultCause | undefined,
): Promise<HintedFix | undefined> {
  const hasEdits = cause ? cause.edits : fault.kind === 'unreadable' && fault.remedy;
  const draft = hasEdits && draftOf(checked, fault);
  const edits = draft && (cause?.edits ?? remedyEdits(draft));
  if (!edits) return undefined;
  const { hintedFix } = await import('../fix/hinted-fix.js');
  return hintedFix(draft, edits);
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
  return cause && isGuess ? `${cause.hint}. Or ${hint}` : hint;
}

/** The first error of a chain that a command cannot use. */
export async function firstErrorOf(
  checked: RejectedChain,
  renumbering: string,
): Promise<Diagnostic> {
  const faulty = { ...checked.faulty, faults: [checked.faulty.faults[0]] as const };
  return (await adviseOn({ ...checked, faulty }, 'all', renumbering)).diagnostics[0];
}
