import type { Algorithm } from './algorithm.js';

/*
 * Fixing the coin makes a randomised algorithm deterministic, so every method applies, and a
 * counterexample holds for that coin. A search tries only a few coins, so it cannot prove the
 * algorithm correct.
 */

/** The coins that a search tries by default. A single execution uses the first. */
export const COINS = [0.5, 0, 0.999999, 0.25, 0.75, 0.1, 0.4, 0.9] as const;

/** Wraps an algorithm so that `init` receives the result of `coin`, if it uses a coin. */
export function withCoin(algorithm: Algorithm, coin: () => number | undefined): Algorithm {
  if (!algorithm.usesCoin) return algorithm;
  return { ...algorithm, init: (p, n, f, input) => algorithm.init(p, n, f, input, coin()) };
}

/** @throws RangeError unless 0 ≤ coin < 1 */
export function checkedCoin(coin: number): number {
  if (coin >= 0 && coin < 1) return coin;
  throw new RangeError(`a coin must be at least 0 and less than 1, not ${coin}`);
}

/**
 * The placeholder that a variadic `init` receives instead of a coin. Arithmetic on undefined would
 * go unnoticed and change the algorithm. A function also cannot be sent in a message.
 */
export const NO_COIN = Object.assign(() => undefined, {
  [Symbol.toPrimitive]() {
    throw new Error('an algorithm that reads the coin this way must set "usesCoin: true"');
  },
}) as unknown as number;
