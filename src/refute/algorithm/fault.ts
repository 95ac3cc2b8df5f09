import { types } from 'node:util';
import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import type { Work } from '../../work.js';
import { describe } from './describe.js';
import { describeDecision, type Outcome } from './outcome.js';

/**
 * One call of a function of the algorithm: for which process, in which round (0: `init`, or
 * `decide` before any round).
 */
export interface Call {
  readonly function: 'init' | 'send' | 'receive' | 'decide';
  readonly process: number;
  readonly round: number;
}

/**
 * What keeps an algorithm from being judged at all. It is no counterexample: the algorithm did not
 * play by the rules of the model. `coin` is the common coin of that run, if it uses one.
 */
export type AlgorithmFault = { readonly coin?: number } & (
  | { readonly code: 'algorithm.unloadable'; readonly reason: string; readonly hint?: string }
  | { readonly code: 'algorithm.shape'; readonly reason: string; readonly hint: string }
  | { readonly code: 'algorithm.rounds'; readonly found: string }
  | { readonly code: 'algorithm.built-in-changed'; readonly name: string }
  | { readonly code: 'algorithm.size'; readonly reason: string }
  | PropertyFault
  | { readonly code: 'algorithm.not-comparable'; readonly reason: string }
  | MisbehaviourFault
  | StoppedFault
);

/** The algorithm does not play by the rules, so that nothing can be said about it. */
export interface Unjudged {
  readonly kind: 'faulty';
  readonly fault: AlgorithmFault;
}

/** The same fault, with the coin that led to it. */
export function faultWithCoin(unjudged: Unjudged, coin: number | undefined): Unjudged {
  return coin === undefined ? unjudged : { ...unjudged, fault: { coin, ...unjudged.fault } };
}

/** A property of its own that it does not have (`known` are those that it has), or that fails. */
type PropertyFault = { readonly code: 'algorithm.property'; readonly name: string } & (
  | { readonly known: readonly string[] }
  | { readonly found: string }
);

/** What it did in one execution, and in which call. */
export type MisbehaviourFault =
  | ({ readonly execution: Execution; readonly call: Call } & (
      | {
          readonly code: 'algorithm.threw';
          readonly error: string;
          /** The algorithm's own calls, the innermost first, as in `receive (/src/mine.ts:12)`. */
          readonly stack?: readonly string[];
          readonly model?: Model;
        }
      | { readonly code: 'algorithm.async' }
      | { readonly code: 'algorithm.inbox-changed' }
      | { readonly code: 'algorithm.message'; readonly reason: string }
      | { readonly code: 'algorithm.decision'; readonly found: string }
    ))
  | NotDeterministicFault;

/**
 * `other` is the execution in which the process saw the same and decided otherwise: often the same
 * execution, run again.
 */
export interface NotDeterministicFault {
  readonly code: 'algorithm.not-deterministic';
  readonly execution: Execution;
  readonly other: Execution;
  readonly process: number;
  readonly decisions: readonly [string, string];
}

/** The fault if one of these processes, which see the same in both runs, decides differently. */
export function nondeterminism(
  one: Outcome,
  other: Outcome,
  processes = [...one.decisions.keys()],
): NotDeterministicFault | undefined {
  for (const process of processes) {
    const [a, b] = [one.decisions[process], other.decisions[process]];
    if (a?.value !== b?.value || a?.round !== b?.round)
      return {
        code: 'algorithm.not-deterministic',
        execution: one.execution,
        other: other.execution,
        process,
        decisions: [describeDecision(a), describeDecision(b)],
      };
  }
  return undefined;
}

/**
 * It had to be stopped, or stopped itself (`error`: by what it threw outside of any call); without
 * an execution it was while it loaded.
 */
export interface StoppedFault {
  readonly code: 'algorithm.time' | 'algorithm.memory' | 'algorithm.exited';
  readonly execution: Execution | undefined;
  readonly call: Call | undefined;
  readonly error?: string;
}

/** Ends a search: the algorithm, or a property of its own, does not keep the rules. */
export class NoAnswer extends Error {
  constructor(readonly fault: AlgorithmFault) {
    super(fault.code);
  }
}

/** The outcome of a run. @throws NoAnswer if the algorithm misbehaved in it */
export function outcomeOf(trial: (Outcome & { readonly kind: 'ran' }) | Unjudged): Outcome {
  if (trial.kind === 'faulty') throw new NoAnswer(trial.fault);
  return { execution: trial.execution, decisions: trial.decisions };
}

/** The result of a search, or the fault that has ended it. */
export function* answered<T>(search: Work<T>): Work<T | Unjudged> {
  try {
    return yield* search;
  } catch (error) {
    if (error instanceof NoAnswer) return { kind: 'faulty', fault: error.fault };
    throw error;
  }
}

/** Asks the user's property called `name`. @throws NoAnswer unless it gives a boolean or a text */
export function answerOf(name: string, ask: () => unknown): boolean | string {
  let answer: unknown;
  try {
    answer = ask();
  } catch (error) {
    throw new NoAnswer({ code: 'algorithm.property', name, found: `threw ${describe(error)}` });
  }
  if (typeof answer === 'boolean' || typeof answer === 'string') return answer;
  // It is not awaited, so its rejection would end the process.
  if (types.isPromise(answer)) answer.catch(() => undefined);
  throw new NoAnswer({ code: 'algorithm.property', name, found: `returned ${describe(answer)}` });
}
