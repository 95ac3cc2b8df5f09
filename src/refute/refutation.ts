import type { Model } from '../kernel/model/model.js';
import type { MessageSlot } from '../lower-bound/failures/delivery.js';
import type { Reachability } from './algorithm/algorithm.js';
import type { Unjudged } from './algorithm/fault.js';
import type { NoModel } from './algorithm/judged-model.js';
import type { Counterexample } from './algorithm/property.js';
import type { SideEffects } from './algorithm/side-effects.js';
import type { Shrunk } from './counterexample/shrink.js';
import type { UncountedAnswer } from './counterexample/uncounted-answer.js';
import type { SearchExtent } from './exhaustive/judge-all.js';

export type { SearchExtent };

import type { ProvenOverview } from './search/overview.js';
import type { NotByProof } from './search/refute-along-proof.js';
import type { Sample, Tipping } from './search/tipping.js';
import type { ChainTrials } from './search/trials.js';
import type { NamedProblem } from './simulator/problem.js';

/** Where the counterexample was met. */
export type WhereFound =
  | {
      readonly method: 'proof';
      readonly tipping: Tipping | undefined;
      readonly samples?: readonly Sample[];
    }
  | {
      readonly method: 'exhaustive';
      readonly coverage: SearchExtent;
      /** How many there are; undefined if they were not counted. */
      readonly executions: bigint | undefined;
    }
  | { readonly method: 'random'; readonly tried: number; readonly seed: number };

/** The algorithm that was checked, with its model and problem. */
interface Judged {
  readonly algorithm: string;
  readonly model: Model;
  readonly problem: NamedProblem;
  /**
   * `decide` also answers where that does not count. Looked for where the algorithm is `early`, and
   * where uniform agreement is asked for.
   */
  readonly uncounted: UncountedAnswer | undefined;
  /**
   * Where the request named no method, and all executions were searched: why the proof does not say
   * where the algorithm fails.
   */
  readonly notByProof?: string | undefined;
  /** Missing if the algorithm was found to depend on nothing but its arguments. */
  readonly sideEffects?: SideEffects;
  /** What came of each `sometimes`, unless the algorithm is refuted. */
  readonly sometimes?: readonly Reachability[];
}

/**
 * An execution in which the algorithm breaks a property: as it was found, and made smaller. `runs`
 * counts the executions that were run up to finding it.
 */
export interface Refuted extends Judged {
  readonly kind: 'refuted';
  readonly found: WhereFound;
  readonly runs: number;
  readonly counterexample: Counterexample;
  readonly shrunk: Shrunk;
  /** `none`: the method refutes it for no smaller n or f. */
  readonly smallest: Refuted | 'none' | 'not-asked';
  /** Sizes below the smallest that were neither refuted nor proven. */
  readonly unsettled?: readonly { readonly n: number; readonly f: number }[];
  /** With `explain`: the messages that are sent in the shrunk counterexample, and why it fails. */
  readonly sent?: readonly MessageSlot[];
  readonly causes?: readonly string[];
  /** The common coin with which it fails, if it uses one. */
  readonly coin?: number;
  readonly trials?: ChainTrials;
}

/**
 * No execution of the model breaks a property: for these n and f this is a proof. `executions` is
 * how many there are, without those that look to every process like others; undefined if they were
 * not counted.
 */
export interface Proven extends Judged {
  readonly kind: 'proven';
  readonly coverage: SearchExtent;
  readonly executions: bigint | undefined;
  /**
   * Of an algorithm that may decide early: for each number of faulty processes, from 0, after which
   * round the last correct process has decided at the latest.
   */
  readonly lastDecisions: readonly number[] | undefined;
  /** If the request asks for it. */
  readonly overview?: ProvenOverview;
}

/** Nothing broke a property, but the search ended at its limit, or a `sometimes` is not reached. */
export interface NotFound extends Judged {
  readonly kind: 'not-found';
  /** If it uses the common coin: those that were tried. `looked` is about one of them. */
  readonly coins?: readonly number[];
  /** With each of these coins, all executions were searched. */
  readonly isCompleteForCoins?: boolean;
  /** The properties hold in all executions; only a `sometimes` is missing. */
  readonly isComplete?: boolean;
  readonly looked:
    | SearchExtent
    | { readonly kind: 'random'; readonly tried: number; readonly seed: number };
  readonly executions: bigint | undefined;
}

/**
 * The theorem says nothing about it, and `because` says why: it takes more rounds, say, or solves
 * another problem. Only a request for the method `proof` is answered so.
 */
export interface TooSlow extends Omit<Judged, 'uncounted' | 'notByProof'>, NotByProof {}

export type Judgement = Refuted | Proven | NotFound;

export type Refutation = Judgement | TooSlow | NoModel | Unjudged;
