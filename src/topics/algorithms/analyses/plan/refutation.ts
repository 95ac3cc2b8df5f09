import type { Model } from '../../../../kernel/model/model.js';
import type { Reachability } from '../../algorithm/algorithm.js';
import type { Assumption } from '../../algorithm/assumption.js';
import type { Unjudged } from '../../algorithm/fault.js';
import type { Counterexample } from '../../algorithm/property.js';
import type { NoModel } from '../../algorithm/setting-model.js';
import type { NamedProblem } from '../../engine/adversary/problem.js';
import type { UncountedAnswer } from '../../engine/counterexample/uncounted-answer.js';
import type { PlainRuns } from '../../engine/plain-runs/cross-check.js';
import type { SideEffects } from '../../engine/runtime/side-effects.js';
import type { TestedCode } from '../../engine/runtime/tested-code.js';
import type { SearchExtent } from '../../engine/search/extent.js';
import type { ForgeryScope } from '../../engine/search/forgeries/scope.js';
import type { ChainTrials, MalformedAttack } from '../stages/follow-up-results.js';
import type { ProvenOverview } from '../stages/overview.js';
import type { ConfirmedCounterexample, WhereFound } from '../stages/stage.js';
import type { AttemptRecord } from './attempt-record.js';

/** The algorithm that was checked, with its model and problem. */
export interface CheckedAlgorithm {
  readonly algorithm: string;
  readonly model: Model;
  readonly problem: NamedProblem;
  /**
   * A result of `decide` that was ignored. Only searched for if the algorithm is `early` or uniform
   * agreement is checked.
   */
  readonly uncounted: UncountedAnswer | undefined;
  /**
   * Why the lower bound's proof could not be used. Set if the request named no method and all
   * executions were searched instead.
   */
  readonly notByProof?: string | undefined;
  /** The algorithm's custom properties that the request did not select, if there are any. */
  readonly unchecked?: readonly string[];
  /** Set if `decide` has returned `null` where that counts as a decision. */
  readonly decidesNull?: boolean;
  /** Where the algorithm comes from, if it was loaded from a file or package. */
  readonly tested?: TestedCode;
  /**
   * What the verdict depends on, but could not check. Every proof has this list, and is conditional
   * unless it is empty. A counterexample has it if it may depend on a library's data, or on
   * Python's hash seed.
   */
  readonly assumptions?: readonly Assumption[];
  /** Missing if the algorithm was found to depend on nothing but its arguments. */
  readonly sideEffects?: SideEffects;
  /** Set in the Byzantine model if the algorithm defines `byzantineMessages`. */
  readonly addsMessages?: boolean;
  /** In the Byzantine model, once a search is complete: the forged messages that it covers. */
  readonly forgeries?: ForgeryScope;
  /** What was tried, in order. With a common coin, these are the attempts for one coin. */
  readonly attempts?: readonly AttemptRecord[];
  /** The result of each `sometimes` check, unless the algorithm is refuted. */
  readonly sometimes?: readonly Reachability[];
}

/**
 * An execution in which the algorithm violates a property, both as found and after shrinking.
 * `runs` is the number of executions that it took to find it.
 */
export interface Refuted extends CheckedAlgorithm, ConfirmedCounterexample {
  readonly kind: 'refuted';
  readonly found: WhereFound;
  readonly runs: number;
  readonly counterexample: Counterexample;
  /** `none` means that the method found no counterexample for a smaller n or f. */
  readonly smallest: Refuted | 'none' | 'not-asked';
  /** Sizes below the smallest that were neither refuted nor proven. */
  readonly unsettled?: readonly SystemSize[];
  /** The common coin with which the algorithm fails, if it uses one. */
  readonly coin?: number;
  /** The hash seed with which a Python program fails, if that is not the request's. */
  readonly hashSeed?: number;
  readonly trials?: ChainTrials;
}

/**
 * No execution of the model violates a property, which is a proof for this n and f. `executions`
 * counts them up to indistinguishability, or is undefined if they were not counted. With Byzantine
 * failures, this only covers the messages in `forgeries`.
 */
export interface Proven extends CheckedAlgorithm {
  readonly kind: 'proven';
  readonly coverage: SearchExtent;
  readonly executions: bigint | undefined;
  /**
   * For an early-deciding algorithm, the latest round in which a correct process decides, indexed
   * by the number of faulty processes.
   */
  readonly lastDecisions: readonly number[] | undefined;
  /** The plain runs that the search was compared with. Missing if it consisted of plain runs. */
  readonly plainRuns?: PlainRuns;
  /** Present if the request set `overview`. */
  readonly overview?: ProvenOverview;
  /** An attack with damaged messages, which the proof does not cover, if a brief try found one. */
  readonly malformed?: MalformedAttack;
}

/** A number of processes and of failures. */
export interface SystemSize {
  readonly n: number;
  readonly f: number;
  /** The number of input values, if it is lower than in the request. */
  readonly values?: number;
}

/** No violation was found, but the search hit its limit or a `sometimes` was not reached. */
export interface NotFound extends CheckedAlgorithm {
  readonly kind: 'not-found';
  /** The coins that were tried, if the algorithm uses one. `looked` describes a single coin. */
  readonly coins?: readonly number[];
  /** Whether all executions were searched for each of these coins. */
  readonly isCompleteForCoins?: boolean;
  /** Whether the properties hold in all executions, so that only a `sometimes` is unreached. */
  readonly isComplete?: boolean;
  /** With `overview`, if the model is out of reach: a smaller size that a search can complete. */
  readonly provable?: SystemSize;
  readonly looked:
    | SearchExtent
    | { readonly kind: 'random'; readonly tried: number; readonly seed: number };
  readonly executions: bigint | undefined;
}

/**
 * The lower bound does not apply, for example because the algorithm takes more rounds or solves a
 * different problem. `because` gives the reason. Only the method `proof` returns this.
 */
export interface TooSlow extends Omit<CheckedAlgorithm, 'uncounted' | 'notByProof'> {
  readonly kind: 'too-slow';
  readonly because: string;
}

export type Judgement = Refuted | Proven | NotFound;

export type Refutation = Judgement | TooSlow | NoModel | Unjudged;

/** The `sometimes` checks that no known execution reaches. */
export function unreachedChecks({ sometimes = [] }: CheckedAlgorithm): readonly Reachability[] {
  return sometimes.filter(({ status }) => status !== 'reached');
}
