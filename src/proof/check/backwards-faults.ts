import { type Execution, isUnanimous } from '../../kernel/model/execution.js';
import type { Gap } from '../../similarity/connect/fill-gaps.js';
import type { Position } from '../../support/input/diagnostic.js';
import type { ChainFault } from '../faults/faults.js';

/*
 * If the bound is required, a chain from α^n that is no proof is rejected with `claim.start`, which
 * scenarios record. Its start is not what is wrong, so that fault carries the real one.
 */

/**
 * Attaches the real fault to one that blames an end of the chain.
 * @param first the first fault of the chain, read as a proof from α^n to α^0
 */
export function withBackwardsFault(fault: ChainFault, first: ChainFault): ChainFault {
  if (fault.kind !== 'rejected') {
    return fault;
  }

  const { fault: cause, execution } = fault.rejected;
  if (cause.code === 'claim.end' && execution && !isUnanimous(execution, 0)) {
    return { ...fault, backwards: backwardsEndFault(execution, fault.at) };
  }
  const blamesEnd = cause.code === 'claim.start' || cause.code === 'claim.end';
  return blamesEnd ? { ...fault, backwards: first } : fault;
}

/** The fault of a chain from α^n that ends somewhere other than α^0. */
export function backwardsEndFault(found: Execution, at: Position): ChainFault {
  const wanted = { inputs: found.inputs.map(() => 0), crashes: [] };
  return { kind: 'demand', at, fault: { code: 'claim.end', path: [], wanted, found } };
}

/** The fault of a chain from α^n with a gap that a chain from α^0 would be allowed to have. */
export function backwardsGapFault({ at }: Gap): ChainFault {
  const explanation = {
    message: 'this step is a gap',
    hint: 'a sketch must start at all 0, so reverse it, or write out every link of this step',
  };
  return { kind: 'demand', at, fault: { code: 'claim.gap', path: [], explanation } };
}
