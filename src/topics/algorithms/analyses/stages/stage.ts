/*
 * The vocabulary between the plan and the code that calls the algorithm. A stage is plain data. It
 * runs once, tries one method, and never decides what to try next.
 *
 * Results are confirmed by plain runs, in which each process has its own instance of the program
 * and states are never copied (`engine/runtime/instances.ts`).
 *
 * A Byzantine process forges messages from those that correct processes send. Such a message is
 * whole if it is unchanged, edited if it is changed in one place, and damaged if it has a defect
 * such as a wrong type. A search's repertoire says which of these it tries, and a menu lists them
 * for one round (`engine/search/forgeries/repertoire.ts`).
 */

import type { SentMessage } from '../../../../model/failures/delivery.js';
import type { Assumption } from '../../algorithm/assumption.js';
import type { AlgorithmFault, ThrownFault, Unjudged } from '../../algorithm/fault.js';
import type { Phrase } from '../../algorithm/phrase.js';
import type { Counterexample } from '../../algorithm/property.js';
import type { HexagonRun } from '../../engine/adversary/byzantine/hexagon.js';
import type { NamedProblem } from '../../engine/adversary/problem.js';
import type { Unfit } from '../../engine/adversary/unfit.js';
import type { Shrunk } from '../../engine/counterexample/shrink.js';
import type { OptionSuggestion } from '../../engine/counterexample/suggestions.js';
import type { UncountedAnswer } from '../../engine/counterexample/uncounted-answer.js';
import type { PlainRuns } from '../../engine/plain-runs/cross-check.js';
import type { Discarded, InstanceChoice } from '../../engine/runtime/instances.js';
import type { SideEffects } from '../../engine/runtime/side-effects.js';
import type { TracedRound } from '../../engine/runtime/simulator/trace.js';
import type { SearchExtent, SearchLimits } from '../../engine/search/extent.js';
import type { EditBatch, EditCounts } from '../../engine/search/forgeries/edit-list.js';
import type { Repertoire } from '../../engine/search/forgeries/repertoire.js';
import type { ForgeryScope } from '../../engine/search/forgeries/scope.js';
import type { ChainTrials, MalformedAttack } from './follow-up-results.js';
import type { ProvenOverview } from './overview.js';
import type { Sample, Tipping } from './tipping.js';

/** One thing to do with an algorithm. `plan/policy.ts` picks them, and `runner.ts` runs them. */
export type Stage =
  /** Prepares the program's instances. Every later stage uses them. */
  | ({ readonly kind: 'load' } & InstanceChoice)
  /** Applies the proof that no number of rounds is enough. */
  | { readonly kind: 'impossibility' }
  /** Follows the lower bound's chain. `samples` also reports that many decisions along it. */
  | { readonly kind: 'chain'; readonly samples?: number | undefined }
  /** Runs each execution of that chain with `count` coins, if the chain applies. */
  | { readonly kind: 'trials'; readonly count: number; readonly seed: number }
  | RandomStage
  | MergedStage
  | OneByOneStage
  /** Compares the last complete search with plain runs. */
  | { readonly kind: 'plain-runs' }
  | CounterexampleStage
  /** Confirms a misbehaviour in a plain run, and shrinks its execution. */
  | { readonly kind: 'fault'; readonly fault: AlgorithmFault; readonly shrinkLimit: number }
  /** Makes the later stages look for an execution that reaches this `sometimes` check. */
  | { readonly kind: 'sometimes'; readonly name: string }
  /** Tries a few damaged messages, which a proof does not cover. */
  | { readonly kind: 'malformed' }
  /** Collects what a verdict without a counterexample reports. */
  | { readonly kind: 'summary'; readonly hasOverview: boolean };

/**
 * What a search contributes to a proof. A `required` search must pass. An `optional` one widens the
 * scope if it passes, and is ignored if it reaches its limit. An `attack` can only refute. An
 * `edits` search tries one kind of edited message, and the proof is conditional unless each kind
 * passes in every context.
 */
export type SearchRole = 'required' | 'optional' | 'edits' | 'attack';

/** Runs random executions. */
export interface RandomStage {
  readonly kind: 'random';
  readonly role: SearchRole;
  readonly limit: number;
  readonly seed: number;
  /** Whether equal views must lead to equal decisions, if determinism is in doubt. */
  readonly comparesViews?: boolean;
  /** Whether the executions are Byzantine attacks in which messages have several edits. */
  readonly isEdited?: boolean;
}

/**
 * Ways to identify a process's state that may be much faster than comparing whole states.
 * `histories` uses the inboxes that it has received, and `pruned` ignores the fields that no later
 * step reads. See `shortcuts.ts`.
 */
export type Shortcut = 'histories' | 'pruned';

/** The exhaustive search, which merges executions. All such stages share their steps and work. */
export interface MergedStage {
  readonly kind: 'merged';
  readonly role: SearchRole;
  /**
   * How the tables that cache the algorithm's steps identify a state. `states` compares whole
   * states, and `symmetric` also treats the processes as interchangeable.
   */
  readonly tables: 'symmetric' | 'states' | Shortcut;
  /** `work` limits the total of this stage and the earlier ones. */
  readonly limits: SearchLimits;
  /**
   * With `states` tables: the search pauses if one of these shortcuts looks faster. The next stage
   * with `states` tables resumes it.
   */
  readonly pausesFor?: readonly Shortcut[];
  /** Whether to finish a shortcut even if it turns out not to pay. Only tests need that. */
  readonly isForced?: boolean;
  /** With Byzantine failures. */
  readonly forgeries?: StageForgeries;
  /** If executions in which the algorithm throws are left out, the exception that led to this. */
  readonly leftOut?: ThrownFault | undefined;
}

/** The repertoire of a search. It damages or edits the messages that an earlier search has seen. */
export interface StageForgeries extends Omit<Repertoire, 'damaged' | 'edits' | 'sample'> {
  readonly isDamaged?: boolean;
  readonly batch?: EditBatch;
}

/**
 * Runs single executions, `because` they cannot be merged. `each` runs all of them. `suggested`
 * runs the one that an approximate search suggests, and then random ones.
 */
export interface OneByOneStage {
  readonly kind: 'each' | 'suggested';
  readonly role: SearchRole;
  readonly limit: number;
  readonly because: string;
}

/** Shrinks a counterexample, confirms it in a plain run and, on request, explains it. */
export interface CounterexampleStage {
  readonly kind: 'counterexample';
  readonly violated: Violated;
  readonly shrinkLimit: number;
  readonly explain?: boolean | undefined;
  readonly isTraced?: boolean | undefined;
  /** Set if the execution only shows that a `sometimes` check is reached. */
  readonly isExample?: boolean;
}

/** A stage and what came of it. */
export interface StageAttempt {
  readonly stage: Stage;
  readonly result: StageResult;
}

/**
 * The result of any stage. `Unfit` means that the method does not suit the algorithm, `Unjudged`
 * that the algorithm broke the model's rules, and `Discarded` that the work is void because of the
 * way in which the program was loaded.
 */
export type StageResult = StageFindings &
  /** The stage finished or reached its limit without finding a violation. */
  (
    | { readonly kind: 'passed' | 'limit' }
    | Violated
    | (Unfit & {
        /** The tables that are worth another try, if that is why the stage stopped. */
        readonly suggests?: Shortcut;
      })
    | Unjudged
    | Discarded
  );

/** An execution violates a property. `runs` is the number of executions that it took to find it. */
interface Violated {
  readonly kind: 'violated';
  readonly counterexample: Counterexample;
  readonly found: WhereFound;
  readonly runs: number;
  /** Set if only the variant of the program with this hash seed has shown the violation. */
  readonly hashSeed?: number;
}

/** What a stage has learnt. Each field comes from the stages that its comment names. */
export interface StageFindings {
  /** `load` and `sometimes` */
  readonly loaded?: LoadedAlgorithm;
  /** Every search */
  readonly extent?: SearchExtent | RandomExtent;
  /** `merged`: the total work so far, and the latest decision round for each number of failures */
  readonly work?: number;
  readonly lastDecisions?: readonly number[] | undefined;
  /**
   * `merged` with Byzantine failures: what was covered, and what other messages would cost.
   * `exceedOwn` means that limiting each process to its own messages gives a smaller search.
   * `leastGrowth` is the least factor by which mixing messages' fields would multiply the inboxes.
   */
  readonly forgeries?: ForgeryScope;
  readonly menus?: { readonly exceedOwn: boolean; readonly leastGrowth: number };
  readonly edits?: EditCounts;
  /** `merged` with a sample of contexts: the number of edits that were tried in any of them */
  readonly sampledEdits?: number;
  /** `merged`: a well-formed message that could not be built */
  readonly unbuildable?: string;
  /** `merged`: a violation that needs an overlong list, in words that a conditional proof quotes */
  readonly example?: string;
  /** `trials` */
  readonly trials?: ChainTrials;
  /** `malformed` */
  readonly malformed?: MalformedAttack | undefined;
  /** `plain-runs` */
  readonly plainRuns?: PlainRuns | undefined;
  readonly assumptions?: readonly Assumption[];
  /** `counterexample` and `summary` */
  readonly summary?: AlgorithmSummary;
  readonly confirmed?: ConfirmedCounterexample & Pick<StageFindings, 'assumptions'>;
  readonly overview?: ProvenOverview;
}

/** What the plan needs to know about an algorithm and its problem. */
export interface LoadedAlgorithm {
  readonly name: string;
  readonly effects: SideEffects;
  /** The names of its `sometimes` checks. */
  readonly sometimes: readonly string[];
  readonly usesCoin: boolean;
  readonly isEarly: boolean;
  /** The shortcuts that are sound for it. */
  readonly shortcuts: readonly Shortcut[];
  readonly problem: NamedProblem;
  /** Whether the properties stay the same if the processes are renumbered. */
  readonly isSymmetric: boolean;
  /** Whether the lower bound applies to these properties. */
  readonly isConsensus: boolean;
  /** The number of executions that a proof would have to run one by one, if it can be counted. */
  readonly executions: bigint | undefined;
}

/** What every verdict reports about the algorithm. */
export interface AlgorithmSummary {
  readonly problem: NamedProblem;
  readonly effects: SideEffects;
  /** A result of `decide` that did not count as a decision. */
  readonly uncounted: UncountedAnswer | undefined;
  readonly decidesNull?: boolean;
  /** Whether the adversary also sends the algorithm's `byzantineMessages`. */
  readonly addsMessages: boolean;
  /** The algorithm's custom properties that the request did not select. */
  readonly unchecked?: readonly string[];
}

/** A counterexample that also occurs in a plain run. */
export interface ConfirmedCounterexample {
  readonly shrunk: Shrunk;
  /** With `explain`: the messages that are sent in the shrunk counterexample, and why it fails. */
  readonly sent?: readonly SentMessage[];
  readonly causes?: readonly string[];
  /** The same sentences, for reports with other names. */
  readonly causePhrases?: readonly Phrase[];
  /** With `explain`: options without which the algorithm was probably misunderstood. */
  readonly suggestions?: readonly OptionSuggestion[];
  /** With `isTraced`: the plain run of the shrunk counterexample, round by round. */
  readonly trace?: readonly TracedRound[];
}

interface RandomExtent {
  readonly kind: 'random';
  readonly tried: number;
  readonly seed: number;
}

/** How the counterexample was found. */
export type WhereFound =
  | {
      readonly method: 'proof';
      readonly tipping: Tipping | undefined;
      readonly samples?: readonly Sample[];
      /** Set if the proof is the one for n ≤ 3f with Byzantine failures, which has no chain. */
      readonly hexagon?: HexagonRun;
    }
  | {
      readonly method: 'exhaustive';
      readonly coverage: SearchExtent;
      /** The total number of executions, or undefined if they were not counted. */
      readonly executions: bigint | undefined;
    }
  | { readonly method: 'random'; readonly tried: number; readonly seed: number };
