import type { Value } from '../../../../../kernel/model/execution.js';
import { MAX_ROUNDS, MAX_VALUES, type Model } from '../../../../../kernel/model/model.js';
import { Interner } from '../../../../../support/collections/interner.js';
import { checkedDecision, isValue, valueKey } from '../../../algorithm/decided-value.js';
import type { Decision } from '../../../algorithm/outcome.js';
import { Opaque } from '../values/kind.js';

/** A decision encoded as one number, or 0 for no decision. */
export type PackedDecision = number;

/**
 * Decisions that are not input values, numbered by content. Numbers are shared by all searches, so
 * that a packed decision can be read without knowing where it comes from.
 */
const otherValues = new Interner<{ readonly value: Value }>(({ value }) => valueKey(value));

const ROUNDS = MAX_ROUNDS + 1;
/** The first packed decision that is not an input value, and the last that fits in a table. */
const [FIRST_OTHER, LAST_OTHER] = [1 + MAX_VALUES * ROUNDS, 2 ** 31 - 1];

/** @throws InvalidDecisionError if the result of `decide` is not a valid decision in the model */
export function packDecision(answer: unknown, round: number, model: Model): PackedDecision {
  const value = checkedDecision(answer, model);
  if (value === undefined) return 0;
  if (isValue(value, model)) return 1 + value + MAX_VALUES * round;
  const packed = FIRST_OTHER + round + ROUNDS * otherValues.numberOf({ value });
  if (packed > LAST_OTHER) throw new Opaque('too many different decisions');
  return packed;
}

export function unpackDecision(packed: PackedDecision): Decision | undefined {
  if (packed === 0) return undefined;
  if (packed < FIRST_OTHER)
    return { value: (packed - 1) % MAX_VALUES, round: Math.floor((packed - 1) / MAX_VALUES) };
  const { value } = otherValues.item(Math.floor((packed - FIRST_OTHER) / ROUNDS));
  return { value, round: (packed - FIRST_OTHER) % ROUNDS };
}

/** The same value, as if it were decided in round 0. */
export function withoutRound(packed: PackedDecision): PackedDecision {
  const round = unpackDecision(packed)?.round ?? 0;
  return packed - (packed < FIRST_OTHER ? MAX_VALUES * round : round);
}
