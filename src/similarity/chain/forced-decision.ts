import { Checker } from '../../kernel/chain/checker.js';
import { forcedValue } from '../../kernel/chain/problem.js';
import type { Value } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import type { Step } from './chain.js';

/** What the correct processes decide in an execution, under any algorithm that solves consensus. */
export interface ForcedDecision<V = Value> {
  readonly value: V;
  /** Whether validity fixes the value here, or a link carries it from the previous execution. */
  readonly reason: 'validity' | 'link';
  /** The other value that validity requires here, if the chain has reached a contradiction. */
  readonly required?: V | undefined;
  /** Why validity forces a value here, if the chain states a problem. */
  readonly because?: string | undefined;
}

/**
 * Follows the forced decision along a chain. It starts where validity forces one,
 * and stops at the first link that the checker rejects, unless that is a gap which a chain fills.
 */
export class DecisionTracker {
  #carried: { readonly value: Value; readonly checker: Checker } | undefined;

  constructor(readonly model: Model) {}

  /** The decision in the next execution. `known` is the decision that unseen links force in it. */
  next(
    { execution, witness, gap }: Step & { readonly gap?: string | undefined },
    known?: ForcedDecision,
  ): ForcedDecision | undefined {
    const valid = forcedValue(this.model, execution);
    const acrossGap = gap === 'connected' ? this.#carried?.value : undefined;
    if (this.#carried?.checker.push(execution, witness)) this.#carried = undefined;
    const carried =
      acrossGap ?? this.#carried?.value ?? (known?.reason === 'link' ? known.value : undefined);
    const value = carried ?? valid;
    if (value === undefined) return undefined;
    if (this.#carried === undefined) {
      this.#carried = { value, checker: new Checker(this.model, 'similar') };
      this.#carried.checker.push(execution);
    }
    if (carried === undefined) return { value, reason: 'validity' };
    return { value, reason: 'link', required: valid === value ? undefined : valid };
  }
}
