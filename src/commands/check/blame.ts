import { breakOffAdvice } from '../../proof/advice/break-off.js';
import type { Diagnosis } from '../../proof/advice/diagnosis.js';
import { decideForbiddenGap } from '../../proof/check/decide-gap.js';
import { isForbiddenGap, underlyingFault } from '../../proof/faults/faults.js';
import type { Diagnostic } from '../../support/input/diagnostic.js';
import { capitalize } from '../../support/text/capitalize.js';
import type { VerdictSettings } from './request.js';
import type { Requirement } from './requirement.js';

/* Rejections in which nothing that the author wrote is false, whatever their code suggests. */

/** A chain's first error, and the verdict's summary of it if the usual one would mislead. */
export interface Blame {
  readonly diagnostic: Diagnostic;
  readonly summary?: string;
}

/** Calls a chain with a forbidden gap unfinished, unless that gap is known to be false. */
export async function blameGap(
  { shown, isInPieces, causes: [cause] }: Diagnosis,
  diagnostic: Diagnostic,
  { isWholeBound }: Requirement,
  { hints }: VerdictSettings,
): Promise<Blame | undefined> {
  const fault = underlyingFault(shown.faulty.faults[0]);
  if (!isForbiddenGap(fault) || isInPieces) {
    return undefined;
  }

  const gap = hints === 'all' ? await decideForbiddenGap(shown, fault) : undefined;
  if (gap?.noChain?.code === 'chain.not-connected') {
    return undefined;
  }

  const summary = 'the proof is unfinished, because it has a gap';
  // `check` forbids gaps only where someone may be grading, so it does not give the answer away.
  if (!gap?.isTrue || !isWholeBound || cause || diagnostic.fix) {
    return { diagnostic, summary };
  }

  const [breakOff, addition] = breakOffAdvice(gap.statements);
  const hint = addition
    ? `${breakOff}. ${capitalize(addition)}, or let "sameview expand" write out every link`
    : 'links connect the two sides of this gap, but a finished proof must list them; ' +
      'write them out, or let "sameview expand" fill them in';
  return { diagnostic: { ...diagnostic, hint }, summary };
}

/** Adds a clause to a diagnostic's hint. */
export function withExtraHint(diagnostic: Diagnostic, hint: string): Diagnostic {
  return { ...diagnostic, hint: diagnostic.hint ? `${diagnostic.hint}; ${hint}` : hint };
}
