import { types } from 'node:util';
import { type Algorithm, type AlgorithmCheck, type ForProblem, FUNCTIONS } from './algorithm.js';
import { NO_COIN } from './coin.js';
import { describe, framesAbove, GivesPromise, safeSnippet, ThrownByAlgorithm } from './describe.js';
import { displayField } from './display.js';
import { NoAnswer } from './fault.js';
import type { PlainProgram } from './plain-program.js';
import type { SideEffects } from './side-effects.js';
import { takesCoin } from './takes-coin.js';
import type { TestedCode } from './tested-code.js';

/** Where a guarded algorithm comes from. */
export interface AlgorithmOrigin {
  /** The user's own object. */
  readonly original: Algorithm;
  /** The functions that its `forProblem` returned. */
  readonly replaced?: Partial<Algorithm>;
  /** Runs its module again and returns the new object. Missing if only the object was given. */
  readonly instantiate?: (() => Algorithm) | undefined;
  /**
   * Set if the code runs outside this thread, where its loader watches it for side effects. It is
   * called before each search or replay, and returns what the result assumes.
   */
  readonly prepare?: (setting: { readonly assumeStateless?: boolean | undefined }) => SideEffects;
  /** Set together with `prepare`: how that loader makes plain runs. */
  readonly plain?: PlainProgram;
  readonly tested?: TestedCode | undefined;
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
export function guarded(
  algorithm: Algorithm,
  instantiate?: () => Algorithm,
  tested?: TestedCode,
): Algorithm {
  if (origins.has(algorithm)) return algorithm;
  const { early, properties, checks, supportsSize, showState, showMessage } = algorithm;
  const { byzantineMessages, messageText, forProblem } = algorithm;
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
    ...(typeof messageText?.read === 'function' && {
      messageText: {
        read: (text) => messageText.read(text),
        write: guard(messageText, messageText.write),
      },
    }),
    ...(typeof forProblem === 'function' && {
      forProblem: guard(algorithm, forProblem as ForProblem),
    }),
    ...displayField(algorithm),
    name: safeSnippet(() => algorithm.name),
    rounds: guard(algorithm, algorithm.rounds),
    ...guardedInit(algorithm, algorithm.init),
    send: guard(algorithm, algorithm.send),
    receive: guard(algorithm, algorithm.receive),
    decide: guard(algorithm, algorithm.decide),
  };
  origins.set(its, { original: algorithm, instantiate, tested });
  return its;
}

function guardedInit(algorithm: Algorithm, own: Algorithm['init']) {
  const usesCoin = takesCoin({ usesCoin: algorithm.usesCoin, init: own });
  const init = guard(algorithm, own);
  const withoutCoin: Algorithm['init'] = (p, n, f, input) => init(p, n, f, input, NO_COIN);
  return { usesCoin: usesCoin === true, init: usesCoin === undefined ? withoutCoin : init };
}

/**
 * The guarded algorithm, with the functions that its `forProblem` returns. If that call fails,
 * `modelOf` reports the fault.
 */
export function adapted(
  algorithm: Algorithm,
  setting: { readonly agreement?: number | undefined; readonly values?: number | undefined },
): Algorithm {
  const general = guarded(algorithm);
  const { forProblem, ...rest } = general;
  if (forProblem === undefined) return general;
  const { agreement = 1, values = agreement + 1 } = setting;
  const origin = originOf(general);
  const { original, instantiate, prepare } = origin;
  let replaced: Partial<Algorithm> = {};
  let its: Algorithm;
  try {
    replaced = functionsIn((forProblem as ForProblem).call(general, { agreement, values }));
    its = {
      ...rest,
      ...(prepare ? replaced : guardedFunctions(original, replaced)),
      ...displayField(original, replaced),
    };
  } catch (error) {
    const reason = `forProblem failed: ${describe(error)}`;
    const hint = `return an object with some of the functions ${FUNCTIONS.join(', ')}`;
    const failure =
      error instanceof NoAnswer ? error : new NoAnswer({ code: 'algorithm.shape', reason, hint });
    its = {
      ...rest,
      supportsSize() {
        throw failure;
      },
    };
  }
  origins.set(its, {
    ...origin,
    replaced,
    instantiate: instantiate && (() => adapted(instantiate(), setting)),
  });
  return its;
}

function functionsIn(answer: unknown): Partial<Algorithm> {
  if (typeof answer !== 'object' || answer === null)
    throw new ThrownByAlgorithm(`it returned ${describe(answer)}`);
  const fields = Object.entries(answer);
  for (const [name, it] of fields)
    if (typeof it !== 'function' || !FUNCTIONS.some((known) => known === name))
      throw new ThrownByAlgorithm(`it cannot set "${name}" to ${describe(it)}`);
  return Object.fromEntries(fields);
}

function guardedFunctions(
  original: Algorithm,
  { init, rounds, send, receive, decide }: Partial<Algorithm>,
): Partial<Algorithm> {
  return {
    ...(init && guardedInit(original, init)),
    ...(rounds && { rounds: guard(original, rounds) }),
    ...(send && { send: guard(original, send) }),
    ...(receive && { receive: guard(original, receive) }),
    ...(decide && { decide: guard(original, decide) }),
  };
}

/** Registers an adapter for code in another language. The adapter reports its own errors. */
export function guardedExternal(
  adapter: Algorithm,
  loader: Required<Pick<AlgorithmOrigin, 'prepare'>> & Pick<AlgorithmOrigin, 'plain' | 'tested'>,
): Algorithm {
  const its = { ...adapter, name: safeSnippet(() => adapter.name) };
  origins.set(its, { original: adapter, ...loader });
  return its;
}

/** The guarded algorithm, with additional checks. */
export function withChecks(algorithm: Algorithm, checks: readonly AlgorithmCheck[]): Algorithm {
  const all = [algorithm.checks ?? [], checks].flat();
  return withFields(algorithm, { ...guarded(algorithm), checks: all });
}

/** Registers `its` as a version of an algorithm that has the same steps. */
export function withFields(
  algorithm: Algorithm,
  its: Algorithm,
  origin: Pick<AlgorithmOrigin, 'plain'> = {},
): Algorithm {
  origins.set(its, { ...originOf(algorithm), ...origin });
  return its;
}

/**
 * Rejects promises. A promise would be mistaken for a state, so a correct algorithm would appear
 * never to decide.
 */
function guard<Arguments extends unknown[], Result>(
  owner: object,
  run: (...its: Arguments) => Result,
): (...its: Arguments) => Result {
  return (...its) => {
    let answer: Result;
    try {
      answer = Reflect.apply(run, owner, its);
    } catch (error) {
      throw new ThrownByAlgorithm(describe(error), framesAbove(error, new Error()));
    }
    if (typeof answer !== 'object' || !types.isPromise(answer)) return answer;
    // The promise is not awaited, so its rejection would end the process.
    answer.catch(() => undefined);
    throw new GivesPromise('a promise instead of a value');
  };
}
