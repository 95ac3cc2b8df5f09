import { types } from 'node:util';
import type { Algorithm, AlgorithmCheck } from './algorithm.js';
import { NO_COIN, takesCoin } from './coin.js';
import { describe, framesAbove, GivesPromise, safeSnippet, ThrownByAlgorithm } from './describe.js';

/** Where a guarded algorithm comes from. */
export interface AlgorithmOrigin {
  /** The user's own object. */
  readonly original: Algorithm;
  /** Runs its module again and returns the new object. Missing if only the object was given. */
  readonly instantiate?: (() => Algorithm) | undefined;
}

const origins = new WeakMap<Algorithm, AlgorithmOrigin>();

export function originOf(algorithm: Algorithm): AlgorithmOrigin {
  return origins.get(algorithm) ?? { original: algorithm };
}

/**
 * Wraps a user's algorithm for checking. Its fields are captured now, its functions keep their
 * `this`, its exceptions are safe to inspect, and returning a promise is an error.
 */
export function guarded(algorithm: Algorithm, instantiate?: () => Algorithm): Algorithm {
  if (origins.has(algorithm)) return algorithm;
  const { early, properties, checks, supportsSize } = algorithm;
  const usesCoin = takesCoin(algorithm);
  const init = guard(algorithm, algorithm.init);
  const its: Algorithm = {
    ...(early === undefined ? {} : { early }),
    ...(properties === undefined ? {} : { properties }),
    ...(checks === undefined ? {} : { checks }),
    ...(typeof supportsSize === 'function' && { supportsSize: guard(algorithm, supportsSize) }),
    name: safeSnippet(() => algorithm.name),
    rounds: guard(algorithm, algorithm.rounds),
    usesCoin: usesCoin === true,
    init: usesCoin === undefined ? (p, n, f, input) => init(p, n, f, input, NO_COIN) : init,
    send: guard(algorithm, algorithm.send),
    receive: guard(algorithm, algorithm.receive),
    decide: guard(algorithm, algorithm.decide),
  };
  origins.set(its, { original: algorithm, instantiate });
  return its;
}

/** The guarded algorithm, with additional checks. */
export function withChecks(algorithm: Algorithm, checks: readonly AlgorithmCheck[]): Algorithm {
  const its = { ...guarded(algorithm), checks: [algorithm.checks ?? [], checks].flat() };
  origins.set(its, originOf(algorithm));
  return its;
}

/**
 * Rejects promises. A promise would be mistaken for a state, so a correct algorithm would appear
 * never to decide.
 */
function guard<Arguments extends unknown[], Result>(
  algorithm: Algorithm,
  run: (...its: Arguments) => Result,
): (...its: Arguments) => Result {
  return (...its) => {
    let answer: Result;
    try {
      answer = Reflect.apply(run, algorithm, its);
    } catch (error) {
      throw new ThrownByAlgorithm(describe(error), framesAbove(error, new Error()));
    }
    if (typeof answer !== 'object' || !types.isPromise(answer)) return answer;
    // The promise is not awaited, so its rejection would end the process.
    answer.catch(() => undefined);
    throw new GivesPromise('a promise instead of a value');
  };
}
