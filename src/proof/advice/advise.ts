import type { Diagnostic } from '../../support/input/diagnostic.js';
import { capitalize } from '../../support/text/capitalize.js';
import { mayLackLink, type RejectedChain } from '../check/checked-chain.js';
import { explainFaults, type Hints, ON_MODEL_LINE } from '../faults/explain-fault.js';
import { causesOf } from './causes.js';
import { asPieces } from './pieces.js';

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
  /** For each diagnostic, its hint if that names a cause. */
  readonly causes: readonly (string | undefined)[];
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
  const causes = hints === 'all' ? causesOf(shown, renumbering) : [];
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
      ...(causes[i] && { hint: causes[i] }),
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

/** The diagnostic with this index, which gets a fix if the search finds one. */
export async function withFix(
  { shown, diagnostics, causes }: ChainAdvice,
  index = 0,
): Promise<Diagnostic> {
  const { findFix } = await import('../fix/find-fix.js');
  const diagnostic = diagnostics[index]!;
  const found = await findFix(shown, shown.faulty.faults[index]!);
  if (found === undefined) return diagnostic;

  const { hint, fix } = found;
  const cause = causes[index];
  // A hint that names the missing link, or says why links are missing, still applies.
  if (found.addsLinks || (cause && mayLackLink(diagnostic))) {
    return { ...diagnostic, hint: `${diagnostic.hint}. ${capitalize(hint)}`, fix };
  }
  // The author may have meant what they wrote, so a guessed typo is only an alternative.
  return { ...diagnostic, hint: cause && found.isGuess ? `${cause}. Or ${hint}` : hint, fix };
}

/** The first error of a chain that a command cannot use. */
export async function firstErrorOf(
  checked: RejectedChain,
  renumbering: string,
): Promise<Diagnostic> {
  const faulty = { ...checked.faulty, faults: [checked.faulty.faults[0]] as const };
  return (await adviseOn({ ...checked, faulty }, 'all', renumbering)).diagnostics[0];
}
