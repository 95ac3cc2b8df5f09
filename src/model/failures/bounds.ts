import type { Model } from '../../kernel/model/model.js';
import type { SetAgreementModel } from '../../kernel/set-agreement/model.js';
import { count, plural } from '../../support/text/count.js';
import type { Bound } from './failure-kind.js';

/*
 * For each failure model and task, the maximum number of rounds that are provably too few (`most`),
 * and the explanation for a user who asks for a proof with more rounds (`reason`).
 */

/** Consensus with crash failures. */
export const CRASHES: Bound<Model> = {
  most: maxConsensusRounds,
  reason: (model) =>
    reasonForConsensus(
      model,
      `despite f=${count(model.f, 'crash')} (FloodSet does it in f+1)`,
      'crash, and one of the n−1 rounds is crash-free',
    ),
};

/**
 * Consensus with omission failures, which needs no more rounds than with crashes (see
 * docs/more/other-models.md).
 */
export const OMISSIONS: Bound<Model> = {
  most: maxConsensusRounds,
  reason: (model) =>
    reasonForConsensus(
      model,
      'despite omissions (accept a value only if a different process relayed it in every ' +
        'round, as in the Dolev–Strong algorithm)',
      'fail, and any n−1 processes that relay a value include a correct one',
    ),
};

/** Consensus with Byzantine failures, as far as a chain can prove it. */
export const BYZANTINE: Bound<Model> = {
  most: maxConsensusRounds,
  reason(model) {
    const { n, f } = model;
    if (n === 1) return CRASHES.reason(model);
    if (n <= 3 * f)
      return 'a chain covers at most min(f, n−2) rounds, although no number is enough if n ≤ 3f';
    return (
      `${count(f + 1, 'round is', 'rounds are')} enough to solve consensus with n > 3f and ` +
      'Byzantine failures (EIG does it in f+1)'
    );
  },
};

/** Why a bound for crashes is also a bound for Byzantine failures. */
export const CRASH_IS_BYZANTINE =
  'A Byzantine process can act as if it had crashed, so the chain for crashes applies.';

/** A chain exists exactly for rounds ≤ min(f, n−2) (docs/theory.md). */
function maxConsensusRounds({ n, f }: Model): number {
  return Math.min(f, n - 2);
}

function reasonForConsensus({ n, f, rounds }: Model, solved: string, few: string): string {
  if (n === 1) return 'a single process can decide its own input without communicating';
  if (rounds > f)
    return `${count(f + 1, 'round is', 'rounds are')} enough to solve consensus ${solved}`;
  return (
    `when n ≤ f+1, n−1 = ${count(n - 1, 'round is', 'rounds are')} enough to solve ` +
    `consensus (disagreement needs two correct processes, so at most n−2 others ${few})`
  );
}

/**
 * k-set agreement with crash failures, for 2 ≤ k < n. A proof exists for rounds ≤ ⌊min(f, n−k−1)/k⌋
 * (Chaudhuri, Herlihy, Lynch and Tuttle 2000).
 */
export const CRASHES_IN_SET_AGREEMENT = setAgreement(maxSetAgreementRounds, (model) => {
  const { n, f, agreement } = model;
  const why =
    `some round has fewer than ${agreement} crashes, after which the processes hold at ` +
    `most ${agreement} different minima (FloodMin)`;
  const start = `${enoughRounds(model)} enough to solve ${agreement}-set agreement: `;
  if (n >= f + agreement + 1) return start + why;
  return (
    `${start}${agreement + 1} processes decide differently only if all of them are ` +
    `correct, so at most n−${agreement + 1} = ${Math.max(0, n - agreement - 1)} ` +
    `others crash; then ${why}`
  );
});

export const OMISSIONS_IN_SET_AGREEMENT = setAgreement(
  maxSetAgreementRounds,
  (model) => `this construction uses only crashes, and with crashes ${enoughRounds(model)} enough`,
);

/** Adapts a bound to a per-round crash limit. Fewer than k crashes cannot delay k-set agreement. */
export function withFewCrashes(
  bound: Bound<SetAgreementModel>,
  mostAtOnce: number,
): Bound<SetAgreementModel> {
  const few = setAgreement(
    () => 0,
    ({ agreement }) =>
      `one round is enough to solve ${agreement}-set agreement: ${crashesAtMost(mostAtOnce)} in ` +
      `it, so the processes hold at most ${mostAtOnce + 1} different minima`,
  );
  const boundOf = ({ agreement }: SetAgreementModel) => (agreement > mostAtOnce ? few : bound);
  return { most: (it) => boundOf(it).most(it), reason: (it) => boundOf(it).reason(it) };
}

export function crashesAtMost(limit: number): string {
  return limit === 1 ? 'at most one process crashes' : `at most ${limit} processes crash`;
}

/** A k-set agreement bound for n > k. With n ≤ k, no rounds are needed. */
export function setAgreement(
  most: (model: SetAgreementModel) => number,
  reason: (model: SetAgreementModel) => string,
): Bound<SetAgreementModel> {
  return {
    most: (model) => (model.n <= model.agreement ? -1 : most(model)),
    reason: (model) => {
      const { n, agreement } = model;
      if (n > agreement) return reason(model);
      const who = plural(n, 'process decides its own input', 'processes decide their own inputs');
      const values = count(agreement, 'value');
      return `if n=${n} ${who} without communicating, there are at most ${values}`;
    },
  };
}

function maxSetAgreementRounds({ n, f, agreement }: SetAgreementModel): number {
  return Math.max(0, Math.floor(Math.min(f, n - agreement - 1) / agreement));
}

function enoughRounds(model: SetAgreementModel): string {
  return count(maxSetAgreementRounds(model) + 1, 'round is', 'rounds are');
}
