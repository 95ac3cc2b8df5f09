import type { Model } from '../../../../kernel/model/model.js';
import type { AsyncWork } from '../../../../support/work.js';
import type { Budget } from './budget.js';
import { checkedChain, type Impossibility } from './evidence.js';
import { type RoundBounds, ruleOut } from './solve.js';

/** How `check` would understand the options of `solve`. */
export interface AskedChain {
  /** The number of rounds that the user asked about. */
  readonly rounds: number | undefined;
  /** True if no problem was stated, so that `check` expects a chain from α^0 to α^n. */
  readonly isTextbook: boolean;
}

/**
 * The lower bound's evidence in the form that `check` accepts for the same question. `solve` is
 * content with less: a chain for one round if a theorem extends it, and any two ends that the
 * problem forces apart. That evidence is kept if there is no other within the limit.
 */
export async function* evidenceAsAsked(
  { impossible, theorem }: RoundBounds,
  model: Model,
  asked: AskedChain,
  budget: Budget,
): AsyncWork<Impossibility | undefined> {
  if (impossible?.by !== 'chain') return impossible;
  const rounds = (theorem && asked.rounds) ?? impossible.rounds;
  const { problem: _, ...textbook } = model;
  if (asked.isTextbook) {
    const found = yield* ruleOut({ ...textbook, rounds }, budget);
    if (found) return found;
  }
  if (rounds === impossible.rounds) return impossible;
  if (theorem === 'quiet-round' && rounds > impossible.rounds)
    return yield* checkedChain({
      ...impossible.chain,
      model: { ...impossible.chain.model, rounds },
    });
  return (yield* ruleOut({ ...model, rounds }, budget)) ?? impossible;
}
