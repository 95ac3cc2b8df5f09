import type { Model } from '../../kernel/model/model.js';
import { count } from '../../support/text/count.js';

/*
 * A detour loses one message before the last round. Its receiver would report the loss, so the
 * chain first silences the receiver, then loses the message, and finally restores the receiver.
 * This is the induction step of the proof, and the reason why each round costs another crash.
 */

/** A message of the last round but one, which a chain loses by a detour. */
export interface DetourMessage {
  readonly sender: number;
  readonly receiver: number;
  readonly round: number;
}

/** A detour in a chain, from execution `from` to execution `to`. */
export interface ChainDetour extends DetourMessage {
  readonly from: bigint;
  readonly to: bigint;
}

export const DETOUR_CONDITION = 'a detour needs crash failures and 2 ≤ rounds ≤ min(f, n−2)';

/** Says why a model with crashes has no detour, as a clause. Returns undefined if it has one. */
export function whyNoDetour({ n, f, rounds }: Model): string | undefined {
  if (rounds >= 2 && rounds <= Math.min(f, n - 2)) {
    return undefined;
  }
  return `${DETOUR_CONDITION}, but this model has n=${n}, f=${f} and ${count(rounds, 'round')}`;
}

/** Returns the first detour of the textbook chain, in a model that has one. */
export function firstDetour({ n, rounds }: Model): ChainDetour {
  // The chain starts by silencing p0 in the last round, with one link for each of its messages.
  const from = BigInt(n - 1);
  // The receiver then has one message fewer to lose and to restore, because p0 has crashed.
  const links = BigInt(2 * (n - 2) + 1);
  return { sender: 0, receiver: n - 1, round: rounds - 1, from, to: from + links };
}
