import { types } from 'node:util';
import {
  type Algorithm,
  type AlgorithmCheck,
  type ForProblem,
  FUNCTIONS,
  type ProblemParameters,
} from '../../algorithm/algorithm.js';
import { NO_COIN } from '../../algorithm/coin.js';
import {
  describe,
  framesAbove,
  placeOf,
  ReturnedPromise,
  safeSnippet,
  ThrownByAlgorithm,
} from '../../algorithm/describe.js';
import { displayField } from '../../algorithm/display.js';
import { AlgorithmFaultError } from '../../algorithm/fault.js';
import type { Language } from './language.js';
import { javaScript, LANGUAGE, languageOf, moduleCodeOf } from './language.js';
import { takesCoin } from './takes-coin.js';
import type { TestedCode } from './tested-code.js';

type Show = (value: unknown) => string;

/** Marks the algorithms that this file has made. Unlike their language, no copy has it. */
const GUARDED = Symbol('guarded');

/**
 * Wraps a user's algorithm for checking. Its fields are captured now, its functions keep their
 * `this`, its exceptions are safe to inspect, and returning a promise is an error.
 * @param instantiate loads a fresh instance of the algorithm's module
 */
export function guarded(
  algorithm: Algorithm,
  instantiate?: () => Algorithm,
  tested?: TestedCode,
): Algorithm {
  if (Object.hasOwn(algorithm, GUARDED)) return algorithm;
  const { early, properties, checks, supportsSize, showState, showMessage } = algorithm;
  const { byzantineMessages, messageText, forProblem } = algorithm;
  const wrapped: Algorithm = {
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
    name: safeSnippet(() => algorithm.name ?? 'the algorithm'),
    rounds: guard(algorithm, algorithm.rounds),
    ...guardedInit(algorithm, algorithm.init),
    send: guard(algorithm, algorithm.send),
    receive: guard(algorithm, algorithm.receive),
    decide: guard(algorithm, algorithm.decide),
  };
  return withLanguage(wrapped, javaScript({ original: algorithm, instantiate }, tested));
}

/**
 * `takesCoin` is undefined for a variadic `init`, which may or may not read the common coin. It
 * then gets `NO_COIN`, which throws if it is used as a number.
 */
function guardedInit(algorithm: Algorithm, unguarded: Algorithm['init']) {
  const usesCoin = takesCoin({ usesCoin: algorithm.usesCoin, init: unguarded });
  const init = guard(algorithm, unguarded);
  const withoutCoin: Algorithm['init'] = (p, n, f, input) => init(p, n, f, input, NO_COIN);
  return { usesCoin: usesCoin === true, init: usesCoin === undefined ? withoutCoin : init };
}

/**
 * The guarded algorithm, with the functions that its `forProblem` returns. If that call fails,
 * `modelOf` reports the fault.
 */
export function adapted(
  algorithm: Algorithm,
  setting: { readonly [Key in keyof ProblemParameters]?: ProblemParameters[Key] | undefined },
): Algorithm {
  const general = guarded(algorithm);
  const { forProblem, ...rest } = general;
  if (forProblem === undefined) return general;
  const { agreement = 1, values = agreement + 1, validity } = setting;
  const problem = { agreement, values, ...(validity && { validity }) };
  const language = languageOf(general);
  // Undefined for code in another language, whose adapter needs no guards.
  const code = moduleCodeOf(general);
  let replaced: Partial<Algorithm> = {};
  let adaptedAlgorithm: Algorithm;
  try {
    replaced = functionsIn((forProblem as ForProblem).call(general, problem));
    adaptedAlgorithm = code
      ? {
          ...rest,
          ...guardedFunctions(code.original, replaced),
          ...displayField(code.original, replaced),
        }
      : { ...rest, ...replaced };
  } catch (error) {
    const reason = `forProblem failed: ${describe(error)}`;
    const hint = `return an object with some of the functions ${FUNCTIONS.join(', ')}`;
    const failure =
      error instanceof AlgorithmFaultError
        ? error
        : new AlgorithmFaultError({ code: 'algorithm.shape', reason, hint });
    adaptedAlgorithm = {
      ...rest,
      // `modelOf` calls this, and so reports the failure.
      supportsSize() {
        throw failure;
      },
    };
  }
  if (!code) return withLanguage(adaptedAlgorithm, language);
  const { instantiate: load } = code;
  const instantiate = load && (() => adapted(load(), setting));
  return withLanguage(adaptedAlgorithm, { ...language, code: { ...code, replaced, instantiate } });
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
export function guardedExternal(adapter: Algorithm, language: Language): Algorithm {
  return withLanguage({ ...adapter, name: safeSnippet(() => adapter.name) }, language);
}

/** The guarded algorithm, with additional checks. */
export function withChecks(algorithm: Algorithm, checks: readonly AlgorithmCheck[]): Algorithm {
  const base = guarded(algorithm);
  return withLanguage({ ...base, checks: [base.checks ?? [], checks].flat() }, languageOf(base));
}

/**
 * Declares the language of an algorithm whose functions are guarded already. A language describes
 * how the code runs: as a JavaScript module, or in another process (`language.ts`).
 */
export function withLanguage(algorithm: Algorithm, language: Language): Algorithm {
  const declared = { ...algorithm, [LANGUAGE]: language };
  return Object.defineProperty(declared, GUARDED, { value: true });
}

/**
 * Binds a function to `owner`, wraps its exceptions in `ThrownByAlgorithm`, and rejects promises. A
 * promise would be mistaken for a state, so a correct algorithm would appear never to decide.
 */
function guard<Arguments extends unknown[], Result>(
  owner: object,
  run: (...args: Arguments) => Result,
): (...args: Arguments) => Result {
  return (...args) => {
    let answer: Result;
    try {
      answer = Reflect.apply(run, owner, args);
    } catch (error) {
      const frames = framesAbove(error, new Error());
      throw new ThrownByAlgorithm(describe(error), frames, [], placeOf(error));
    }
    if (typeof answer !== 'object' || !types.isPromise(answer)) return answer;
    // The promise is not awaited, so its rejection would end the process.
    answer.catch(() => undefined);
    throw new ReturnedPromise('a promise instead of a value');
  };
}
