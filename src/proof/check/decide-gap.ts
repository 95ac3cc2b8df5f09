import { type ChainFault, isForbiddenGap, positionOf } from '../faults/faults.js';
import { checkAgain } from './check-again.js';
import type { RejectedChain, StatementsSummary } from './checked-chain.js';

/** What is known about a forbidden gap once its text has been checked as a sketch. */
export interface GapDecision {
  readonly isTrue: boolean;

  /** The statements of the sketch. */
  readonly statements: StatementsSummary | undefined;
}

/** Decides the gap that a fault forbids. Returns undefined for any other fault. */
export async function decideForbiddenGap(
  { source }: RejectedChain,
  fault: ChainFault,
): Promise<GapDecision | undefined> {
  const at = positionOf(fault);
  if (!isForbiddenGap(fault) || source === undefined || at === undefined) {
    return undefined;
  }

  const requirements = { ...source.options.requirements, claim: undefined };
  const sketch = await checkAgain(source, { requirements, gaps: 'decide', all: false });
  const instances = sketch.gaps.filter(
    (gap) => gap.at.line === at.line && gap.at.column === at.column,
  );
  const isTrue = instances.length > 0 && !instances.some((gap) => gap.noChain);
  return { isTrue, statements: sketch.statements };
}
