import { types } from 'node:util';
import type { Execution } from '../../../kernel/model/execution.js';
import type { Model, Path } from '../../../kernel/model/model.js';
import { list } from '../../../support/text/list.js';
import type { Work } from '../../../support/work.js';
import { valueKey } from './decided-value.js';
import { describe, type SourcePlace, ThrownByAlgorithm } from './describe.js';
import type { SearchProgress } from './limits.js';
import { describeDecision, type Outcome } from './outcome.js';

/** A call to the algorithm. Round 0 means `init`, or `decide` before the first round. */
export interface Call {
  readonly function: 'init' | 'send' | 'receive' | 'decide';
  readonly process: number;
  readonly round: number;
}

/**
 * A reason why an algorithm cannot be checked. This is not a counterexample: the algorithm broke
 * the rules of the model. `coin` is the execution's common coin, if any. `details` are
 * lines to show as they are, such as a Python traceback, and `place` is where that ends.
 */
export type AlgorithmFault = {
  readonly coin?: number;
  readonly details?: readonly string[];
  readonly place?: SourcePlace | undefined;
} & (
  | UnloadableFault
  | ShapeFault
  | { readonly code: 'algorithm.rounds'; readonly found: string }
  | { readonly code: 'algorithm.built-in-changed'; readonly name: string }
  | SizeFault
  | PropertyFault
  | NotComparableFault
  | ProgramFault
  | MisbehaviourFault
  | StoppedFault
  | UnreadableMessageFault
  | {
      readonly code: 'algorithm.unsigned' | 'algorithm.ignored';
      readonly reason: string;
      readonly hint: string;
    }
);

/** The module cannot be found, or fails while it is loaded. */
export interface UnloadableFault {
  readonly code: 'algorithm.unloadable';
  readonly reason: string;
  readonly hint?: string;
  readonly isSyntaxError?: boolean;
}

/** The module does not have exactly one algorithm with the required functions. */
export interface ShapeFault {
  readonly code: 'algorithm.shape';
  readonly reason: string;
  readonly hint: string;
  /** The names of the module's algorithms, if there are several and none is the default. */
  readonly choices?: readonly string[];
  /** True if `byzantineMessages` failed. */
  readonly isAboutForgeries?: boolean;
}

/** The algorithm does not support the number of processes and failures. @inline */
interface SizeFault {
  readonly code: 'algorithm.size';
  readonly reason: string;
  /** Set if `supportsSize` threw, or returned neither a boolean nor a requirement. */
  readonly isUnanswered?: true;
}

/** Executions cannot be merged, or the merged search differs from a plain run. */
export interface NotComparableFault {
  readonly code: 'algorithm.not-comparable';
  readonly reason: string;
  readonly hint?: string;
  /** Set if only the search's copying or sharing is at fault, which plain runs avoid. */
  readonly needsPlainRuns?: true;
  readonly difference?: PlainDifference;
}

/** The first point at which the plain run of an execution differs from what a search computed. */
export interface PlainDifference {
  readonly execution: Execution;
  readonly process: number;
  /** The message that differs. Missing if the process decides differently or fails. */
  readonly message?: { readonly round: number; readonly to: number };
  /** What the process does in each, as in "sends 1" or "decides nothing". */
  readonly plain: string;
  readonly searched: string;
}

/** The text of a forged message is not a message. `path` locates it in the execution. */
export interface UnreadableMessageFault {
  readonly code: 'execution.message';
  readonly path: Path;
  readonly text: string;
  readonly reason: string;
}

/** A forged message has a signature that the adversary cannot have. `path` locates the message. */
export interface ImpossibleForgeryFault {
  readonly code: 'execution.signature';
  readonly execution: Execution;
  readonly call: Call;
  readonly path: Path;
  readonly signature: string;
}

/** An algorithm in another language breaks the line protocol, or depends on more than its view. */
export interface ProgramFault {
  readonly code: 'algorithm.protocol' | 'algorithm.side-effect';
  readonly reason: string;
  readonly hint: string;
}

/** The algorithm broke the rules of the model, so there is no verdict. */
export interface Unjudged {
  readonly kind: 'faulty';
  readonly fault: AlgorithmFault;
}

/** The same fault, with the coin that led to it. */
export function faultWithCoin(unjudged: Unjudged, coin: number | undefined): Unjudged {
  return coin === undefined ? unjudged : { ...unjudged, fault: { coin, ...unjudged.fault } };
}

/** A custom property that misbehaves, or does not exist (`known` lists those that do). */
type PropertyFault = { readonly code: 'algorithm.property'; readonly name: string } & (
  | { readonly known: readonly string[] }
  | { readonly found: string; readonly hint?: string }
);

/** How the algorithm misbehaved in one execution, and in which call. */
export type MisbehaviourFault =
  | ({ readonly execution: Execution; readonly call: Call } & (
      | {
          readonly code: 'algorithm.threw';
          readonly error: string;
          /**
           * The algorithm's own stack frames, innermost first, such as `receive (/src/mine.ts:12)`.
           */
          readonly stack?: readonly string[];
          readonly details?: readonly string[];
          readonly place?: SourcePlace | undefined;
          readonly model?: Model;
          /** The function that had returned undefined as the state for this call. */
          readonly statelessAfter?: 'init' | 'receive';
        }
      | { readonly code: 'algorithm.async' }
      | { readonly code: 'algorithm.inbox-changed' }
      | { readonly code: 'algorithm.message'; readonly reason: string; readonly hint?: string }
      | { readonly code: 'algorithm.decision'; readonly found: string; readonly hint?: string }
      | { readonly code: 'algorithm.signature'; readonly reason: string; readonly hint: string }
    ))
  | ImpossibleForgeryFault
  | NotDeterministicFault;

/** The algorithm threw an exception. */
export type ThrownFault = Extract<MisbehaviourFault, { readonly code: 'algorithm.threw' }>;

/**
 * The process has the same view in `execution` and `other` but decides differently. The two are
 * often the same execution, run twice.
 */
export interface NotDeterministicFault {
  readonly code: 'algorithm.not-deterministic';
  readonly execution: Execution;
  readonly other: Execution;
  readonly process: number;
  readonly decisions: readonly [string, string];
}

/** Returns a fault if any of `processes` decides differently despite having the same view. */
export function nondeterminism(
  one: Outcome,
  other: Outcome,
  processes = [...one.decisions.keys()],
): NotDeterministicFault | undefined {
  for (const process of processes) {
    const [a, b] = [one.decisions[process], other.decisions[process]];
    if (valueKey(a?.value) !== valueKey(b?.value) || a?.round !== b?.round)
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
 * The algorithm was stopped or exited. `error` is an exception thrown outside any call. `execution`
 * is undefined if this happened while loading.
 */
export interface StoppedFault {
  readonly code: 'algorithm.time' | 'algorithm.memory' | 'algorithm.exited';
  readonly execution: Execution | undefined;
  readonly call: Call | undefined;
  readonly error?: string;
  /** Set if a large exhaustive search ran out of memory, so that the call is hardly to blame. */
  readonly search?: SearchProgress;
}

/** Aborts a search because the algorithm or one of its custom properties broke the rules. */
export class AlgorithmFaultError extends Error {
  constructor(readonly fault: AlgorithmFault) {
    super(fault.code);
  }
}

type Ran = Outcome & { readonly kind: 'ran' };

/** @throws AlgorithmFaultError if the algorithm misbehaved in this execution */
export function requireNoFault(trial: Ran | Unjudged): asserts trial is Ran {
  if (trial.kind === 'faulty') throw new AlgorithmFaultError(trial.fault);
}

/** The outcome of an execution. @throws AlgorithmFaultError if the algorithm misbehaved in it */
export function outcomeOf(trial: Ran | Unjudged): Outcome {
  requireNoFault(trial);
  return { execution: trial.execution, decisions: trial.decisions };
}

/** The result of a search, or the fault that aborted it. */
export function* catchFault<T>(search: Work<T>): Work<T | Unjudged> {
  try {
    return yield* search;
  } catch (error) {
    if (error instanceof AlgorithmFaultError) return { kind: 'faulty', fault: error.fault };
    throw error;
  }
}

/**
 * Evaluates the custom property called `name`.
 * @throws AlgorithmFaultError unless it returns a boolean or a string
 */
export function evaluateProperty<Fields extends object>(
  name: string,
  holds: (fields: Fields) => unknown,
  fields: Fields,
): boolean | string {
  let answer: unknown;
  try {
    answer = holds(fields);
  } catch (error) {
    if (error instanceof AlgorithmFaultError) throw error;
    const details = error instanceof ThrownByAlgorithm && {
      details: error.details,
      place: error.place,
    };
    throw new AlgorithmFaultError({
      code: 'algorithm.property',
      name,
      found: `threw ${describe(error)}`,
      ...details,
      hint: fieldsHint(fields, { isPython: error instanceof ThrownByAlgorithm }),
    });
  }
  if (typeof answer === 'boolean' || typeof answer === 'string') return answer;
  // The promise is not awaited, so an unhandled rejection would end the process.
  if (types.isPromise(answer)) answer.catch(() => undefined);
  throw new AlgorithmFaultError({
    code: 'algorithm.property',
    name,
    found: `returned ${describe(answer)}`,
    ...(answer === undefined && { details: [fieldsHint(fields, { isPython: false })] }),
  });
}

/** The likeliest mistake in a property is a wrong field name. */
function fieldsHint(fields: object, { isPython }: { readonly isPython: boolean }): string {
  const names = list(Object.keys(fields).sort());
  const spelled = isPython ? names.replace(/[A-Z]/g, '_$&').toLowerCase() : names;
  return `its argument has the fields ${spelled}`;
}
