import type { Diagnosis } from '../../proof/advice/diagnosis.js';
import { checkAgain } from '../../proof/check/check-again.js';
import type { RejectedChain } from '../../proof/check/checked-chain.js';
import { isForbiddenGap, positionOf, underlyingFault } from '../../proof/faults/faults.js';
import type { DecidedGap } from '../../similarity/connect/fill-gaps.js';
import type { Diagnostic, Position } from '../../support/input/diagnostic.js';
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

  const gap = hints === 'all' ? await decidedGapAt(shown, positionOf(fault)) : undefined;
  if (gap?.noChain?.code === 'chain.not-connected') {
    return undefined;
  }

  const summary = 'the proof is unfinished, because it has a gap';
  const isTrue = gap !== undefined && gap.noChain === undefined;
  // `check` forbids gaps only where someone may be grading, so it does not give the answer away.
  if (!isTrue || !isWholeBound || cause || diagnostic.fix) {
    return { diagnostic, summary };
  }

  const hint =
    'links connect the two sides of this gap, but a finished proof must list them; ' +
    'write them out, or let "sameview expand" fill them in';
  return { diagnostic: { ...diagnostic, hint }, summary };
}

/** Checks the text as a sketch, and returns what is then known about one of its gaps. */
async function decidedGapAt(
  { source }: RejectedChain,
  at: Position | undefined,
): Promise<DecidedGap | undefined> {
  if (source === undefined || at === undefined) {
    return undefined;
  }

  const requirements = { ...source.options.requirements, claim: undefined };
  const { gaps } = await checkAgain(source, { requirements, gaps: 'decide', all: false });
  const instances = gaps.filter((gap) => gap.at.line === at.line && gap.at.column === at.column);
  return instances.find((gap) => gap.noChain) ?? instances[0];
}

/** Adds a clause to a diagnostic's hint. */
export function withExtraHint(diagnostic: Diagnostic, hint: string): Diagnostic {
  return { ...diagnostic, hint: diagnostic.hint ? `${diagnostic.hint}; ${hint}` : hint };
}
