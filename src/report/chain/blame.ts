import { breakOffAdvice } from '../../proof/advice/break-off.js';
import type { Advice } from '../../proof/advice/choose-advice.js';
import type { Diagnosis } from '../../proof/advice/diagnosis.js';
import { decideForbiddenGap } from '../../proof/check/decide-gap.js';
import type { Hints } from '../../proof/faults/explain-fault.js';
import { codeOf, isForbiddenGap } from '../../proof/faults/faults.js';
import type { Goal } from '../../proof/verdict/goal.js';
import { type Diagnostic, withSentenceInHint } from '../../support/input/diagnostic.js';
import { capitalize } from '../../support/text/capitalize.js';
import { withValidityHint } from './validity-hint.js';

/** A chain's first error, and the verdict's summary of it if the usual one would mislead. */
export interface Blame {
  readonly diagnostic: Diagnostic;
  readonly summary?: string | undefined;
}

interface ErrorWording {
  readonly hints: Hints;
  readonly inductionPointer?: string | undefined;
  /** A sentence that says how to see the next line, if the reader has a command line. */
  readonly aboutNext?: string | undefined;
  /** Set if the command line, and not the text, has caused the error. */
  readonly optionBlame?: Blame | undefined;
}

/** Returns a chain's first error with its whole hint and its fix, for `check` and the pages. */
export async function firstError(
  diagnosis: Diagnosis,
  advice: Advice,
  goal: Goal,
  wording: ErrorWording,
): Promise<Blame> {
  const error = wording.optionBlame ?? { diagnostic: advisedError(diagnosis, advice, wording) };
  const diagnostic = withSentenceInHint(error.diagnostic, wording.inductionPointer);
  return (await blameGap(diagnosis, error.diagnostic, goal, wording)) ?? { ...error, diagnostic };
}

/** Returns the first error with its fix, and says if another kind of validity would allow it. */
function advisedError(
  { shown, diagnostics: [diagnostic], causes }: Diagnosis,
  advice: Advice,
  { hints, aboutNext }: ErrorWording,
): Diagnostic {
  if (advice.kind === 'surplus-steps') {
    return advice.error;
  }

  const mentionsNext = causes[0]?.hasNextLine && aboutNext !== undefined;
  const unfixed = mentionsNext
    ? { ...diagnostic, hint: `${diagnostic.hint}. ${aboutNext}` }
    : diagnostic;
  const error = advice.kind === 'fix' ? advice.error : unfixed;
  const hasGoals = advice.next !== undefined;
  return hints === 'all' ? withValidityHint(error, shown, { hasGoals }) : error;
}

/** Says how to close a forbidden gap. A gap that is known to be false is another error. */
async function blameGap(
  { shown, isInPieces, causes: [cause] }: Diagnosis,
  diagnostic: Diagnostic,
  { asksFor }: Goal,
  { hints, inductionPointer }: ErrorWording,
): Promise<Blame | undefined> {
  const fault = shown.faulty.faults[0];
  if (!isForbiddenGap(fault) || isInPieces) {
    return undefined;
  }

  const gap = hints === 'all' ? await decideForbiddenGap(shown, fault) : undefined;
  const summary = 'the chain has a gap';
  // `check` forbids gaps only if a requirement does, as in an exercise, so it gives nothing away.
  if (!gap?.isTrue || asksFor !== 'finished-proof' || cause || diagnostic.fix) {
    return { diagnostic: withSentenceInHint(diagnostic, inductionPointer), summary };
  }

  const [breakOff, addition] = breakOffAdvice(gap.statements);
  const remedy = addition
    ? `${breakOff}. ${capitalize(addition)}`
    : 'links connect the two sides of this gap, but a finished proof must list them; ' +
      'write them out';
  const expand = `let "sameview expand" ${addition ? 'write out every link' : 'fill them in'}`;
  const hint = inductionPointer
    ? `${remedy}. ${inductionPointer}. Or ${expand}`
    : `${remedy}, or ${expand}`;
  return { diagnostic: { ...diagnostic, hint }, summary };
}

/** The verdict's summary for a chain in which nothing is false, from the first thing it lacks. */
export function draftSummary({ shown, isInPieces }: Diagnosis): string {
  const [fault] = shown.faulty.faults;
  if (isInPieces) {
    return 'every link is valid, but the pieces of this chain do not join yet';
  }
  if (isForbiddenGap(fault)) {
    return 'every link is valid, but the proof has a gap';
  }
  if (codeOf(fault) === 'claim.end') {
    return 'every link is valid, but the chain does not reach the required end';
  }
  const start = shown.requirements.from ? 'at the required execution' : 'where a proof must';
  return `every link is valid, but the chain does not start ${start}`;
}

/** Adds a clause to a diagnostic's hint. */
export function withExtraHint(diagnostic: Diagnostic, hint: string): Diagnostic {
  return { ...diagnostic, hint: diagnostic.hint ? `${diagnostic.hint}; ${hint}` : hint };
}
