import { areForcedApart } from '../../kernel/chain/problem.js';
import type { Claim } from '../../kernel/chain/verdict.js';
import { type Execution, isUnanimous } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import type { ChainRequirements, RequirementFault } from './requirements.js';

/*
 * ~ is symmetric, so a finished chain from α^n to α^0 proves the bound too. The kernel accepts
 * either direction if the model states its problem. A model without one means weak validity, which
 * forces a decision only in α^0 and α^n, so the theorem is the same as for a chain from α^0.
 */

/** Whether a chain with this start would be a proof if it ended at α^0. */
export function mayProveBackwards(
  model: Model,
  start: Execution,
  { claim, from, to }: Pick<ChainRequirements, 'claim' | 'from' | 'to'>,
): boolean {
  const asksForOtherChain = claim === 'similar' || from !== undefined || to !== undefined;
  return !asksForOtherChain && model.problem === undefined && isUnanimous(start, 1);
}

/** Returns the fault of a chain from α^n that has to prove the bound, but does not end at α^0. */
export function wrongBackwardsEnd(found: Execution): RequirementFault | undefined {
  const wanted = { inputs: found.inputs.map(() => 0), crashes: [] };
  return isUnanimous(found, 0) ? undefined : { code: 'claim.end', path: [], wanted, found };
}

/** Whether validity forces different decisions at these ends, in either order. */
export function areOppositeEnds(model: Model, start: Execution, end: Execution): boolean {
  const { problem = { validity: 'weak' } } = model;
  return areForcedApart({ ...model, problem }, start, end);
}

export interface CheckedEnds {
  readonly model: Model;
  readonly start: Execution;
  readonly end: Execution;
  readonly claim?: Claim | undefined;
}

/**
 * Whether an accepted chain proves the bound. One from α^0 to α^n does even if the user has only
 * claimed similarity, but one that runs backwards needs the claim in its verdict.
 */
export function provesBound({ model, start, end, claim }: CheckedEnds): boolean {
  return claim === 'bound' || areForcedApart(model, start, end);
}
