import { forcedValue } from '../../kernel/chain/problem.js';
import { type Model, modelFault } from '../../kernel/model/model.js';
import type { RejectedChain } from '../../proof/check/checked-chain.js';
import type { ChainFault } from '../../proof/faults/faults.js';
import type { ChainRequirements } from '../../proof/requirements/requirements.js';
import { whyNoProof } from '../../similarity/generate/provable.js';
import type { Diagnostic } from '../../support/input/diagnostic.js';
import { capitalize } from '../../support/text/capitalize.js';
import { NEEDS_STANDARD_VALIDITY } from './conclusion.js';

const PROVES_STANDARD_BOUND = `the chain ${NEEDS_STANDARD_VALIDITY}`;

const ALLOWS_END =
  'under standard validity (--problem consensus), either end may be any execution whose inputs ' +
  'are all equal';

/**
 * Extends the hint of a chain's first error if standard validity would allow the rejected end.
 * @param hasGoals whether the open goals are shown too
 */
export function withValidityHint(
  error: Diagnostic,
  chain: RejectedChain,
  { hasGoals }: { readonly hasGoals: boolean },
): Diagnostic {
  const hint = validityHint(chain, { isBrief: hasGoals || error.fix !== undefined });
  if (hint === undefined) {
    return error;
  }
  if (!error.hint) {
    return { ...error, hint };
  }
  // The hint of a fix comes last, because the edit is printed below it.
  const both = error.fix ? `${hint}. ${capitalize(error.hint)}` : `${error.hint}; ${hint}`;
  return { ...error, hint: both };
}

/**
 * Returns a hint if a rejected end would be valid under standard validity.
 * @param isBrief whether to mention it only for a chain that is then a proof
 */
function validityHint(
  { model, faulty, gaps, requirements }: RejectedChain,
  { isBrief }: { readonly isBrief: boolean },
): string | undefined {
  if (model === undefined || model.problem || whyNoProof(model)) {
    return undefined;
  }

  const standard = { ...model, problem: { validity: 'unanimous' } } as const;
  if (modelFault(standard)) {
    return undefined;
  }

  const end = endUnder(standard, faulty.faults[0], requirements);
  if (end === 'last' && gaps.length === 0) {
    return PROVES_STANDARD_BOUND;
  }
  return end && !isBrief ? ALLOWS_END : undefined;
}

/** Which end of the chain a fault rejects, if that end is valid in another model. */
function endUnder(
  model: Model,
  chainFault: ChainFault,
  { from, to }: ChainRequirements,
): 'first' | 'last' | undefined {
  if (chainFault.kind === 'demand') {
    // Unless the user has chosen an end, only a chain from α^n has this fault for its own end.
    const { fault } = chainFault;
    const isBackwards = fault.code === 'claim.end' && !fault.explanation && !from && !to;
    return isBackwards && forcedValue(model, fault.found) === 0 ? 'last' : undefined;
  }
  if (chainFault.kind === 'unreadable') {
    return undefined;
  }

  const { fault, execution } = chainFault.rejected;
  if (execution === undefined || !fault.code.startsWith('claim.')) {
    return undefined;
  }
  const forced = forcedValue(model, execution);
  if (fault.code === 'claim.end') {
    return forced === 1 ? 'last' : undefined;
  }
  return forced === undefined ? undefined : 'first';
}
