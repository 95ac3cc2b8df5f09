import { types } from 'node:util';
import type { Algorithm, AlgorithmCheck } from './algorithm.js';
import { NO_COIN, takesCoin } from './coin.js';
import { describe, framesAbove, GivesPromise, safeSnippet, ThrownByAlgorithm } from './describe.js';
import type { SideEffects } from './side-effects.js';

/** Where a guarded algorithm comes from. */
export interface AlgorithmOrigin {
  /** The user's own object. */
  readonly original: Algorithm;
  /** Runs its module again and returns the new object. Missing if only the object was given. */
  readonly instantiate?: (() => Algorithm) | undefined;
  /**
   * Set if the code runs outside this thread, where its loader watches it for side effects. It is
   * called before each search or replay, and returns what the result assumes.
   */
  readonly prepare?: (setting: { readonly assumeStateless?: boolean | undefined }) => SideEffects;
}

type Show = (value: unknown) => string;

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
  const { early, properties, checks, supportsSize, showState, showMessage } = algorithm;
  const { byzantineMessages, messageText } = algorithm;
  const usesCoin = takesCoin(algorithm);
  const init = guard(algorithm, algorithm.init);
  const its: Algorithm = {
    ...(early === undefined ? {} : { early }),
    ...(properties === undefined ? {} : { properties }),
    ...(checks === undefined ? {} : { checks }),
    ...(typeof supportsSize === 'function' && { supportsSize: guard(algorithm, supportsSize) }),
    ...(typeof showState === 'function' && { showState: guard(algorithm, showState as Show) }),
    ...(typeof showMessage === 'function' && {
      showMessage: guard(algorithm, showMessage as Show),
    }),
    ...(typeof byzantineMessages === 'function' && {
      byzantineMessages: guard(algorithm, byzantineMessages),
    }),
    ...(typeof messageText?.read === 'function' && { messageText }),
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

/** Registers an adapter for code in another language. The adapter reports its own errors. */
export function guardedExternal(
  adapter: Algorithm,
  prepare: NonNullable<AlgorithmOrigin['prepare']>,
): Algorithm {
  const its = { ...adapter, name: safeSnippet(() => adapter.name) };
  origins.set(its, { original: adapter, prepare });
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
