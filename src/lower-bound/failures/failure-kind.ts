import type { Execution, Value } from '../../kernel/model/execution.js';
import type { Model, OmissionKind } from '../../kernel/model/model.js';
import type { SetAgreementModel } from '../../kernel/set-agreement/model.js';
import type { Chain } from '../chain/chain.js';

/**
 * The state of failures before a round: which processes have failed, and which of these take no
 * more steps. Sets of processes are bit sets.
 */
export interface FailedSoFar {
  readonly n: number;
  /** Maximum number of processes that fail over all rounds. */
  readonly f: number;
  readonly faulty: number;
  readonly stopped: number;
  /** Whether this is the last round, in which only what correct processes hear matters. */
  readonly isLast: boolean;
}

/**
 * Some outcomes of a round: p hears all processes in `must[p]`, and any of those in `may[p]`,
 * whatever the others hear. Both are empty if p takes no step in this round or later; otherwise
 * `must[p]` has p itself. `faulty`: the processes that have failed in this round or before.
 */
export interface RoundOutcome {
  readonly faulty: number;
  readonly must: readonly number[];
  readonly may: readonly number[];
}

/**
 * One outcome of a round: `heard[p]` has the processes from which p receives, itself included; 0 if
 * p takes no step in this round or later.
 */
export interface Delivery {
  readonly faulty: number;
  readonly heard: readonly number[];
}

/**
 * One execution as the graph knows it: the inputs, p0 first, and how each round went, round 1
 * first.
 */
export interface History {
  readonly inputs: readonly Value[];
  readonly rounds: readonly Delivery[];
}

/**
 * The possible outcomes of a round, and the executions that they make. The similarity graph needs
 * nothing else.
 */
export interface FailureModel {
  /**
   * Every possible outcome of the next round. Outcomes that no correct process can ever distinguish
   * need to be listed only once. In the last round, all correct processes have the same choice of
   * senders (apart from themselves), unless `coupledWays` is defined.
   */
  ways(situation: FailedSoFar): readonly RoundOutcome[];
  /**
   * For failures in which what one receiver misses limits what the others may miss: the number of
   * outcomes of each round, all of which some correct process tells apart. The graph then lists
   * every execution, and knows beforehand whether they are too many.
   */
  coupledWays?(model: Model): number;
  /** The execution with this history, in which the same processes are faulty. */
  execution(history: History): Execution;
}

/** What may fail in the executions of a kind, and what follows from it. */
export interface FailureKind extends FailureModel {
  /** Whether f counts faulty processes. If not, all processes are always correct. */
  readonly blamesProcesses: boolean;
  /** What may fail, as a clause that follows "in this model". */
  readonly allows: string;
  /** Like `allows`, but numbers processes from `first`. Needed only if `allows` names one. */
  allowsNumbered?(first: number): string;
  /** What f may be for n processes, as a sentence. */
  rangeOfF(n: number): string;
  /** What may fail, as a clause that follows "if": `up to 2 processes may crash`. */
  condition(f: number): string;
  /** The same as a noun phrase that follows "with": `up to 2 crashes`, or `no crashes`. */
  budget(f: number): string;
  /** The kinds of omissions that an execution may have. */
  readonly omits: readonly OmissionKind[];
  /** The kind of omission that can lose a message between running processes; undefined if none. */
  lossOf(isSenderFaulty: boolean, isReceiverFaulty: boolean): OmissionKind | undefined;
  /** A round loses at most this many messages. */
  mostLost(model: Model): number;
  /** At most this many processes become faulty in one round. */
  readonly mostAtOnce: number;
  /** At most this many processes of a model crash or omit. */
  mostFailing(model: Model): number;
  /** The execution of a model without those failures that are too many for it. */
  allowed(execution: Execution, model: Model): Execution;
  /** Where a chain exists, and where simplices do that prove the bound for k-set agreement. */
  readonly consensus: Bound<Model>;
  readonly setAgreement: Bound<SetAgreementModel>;
  /** The chain from α^0 to α^n, for models in which there is one and nothing is `unbuilt`. */
  chain(model: Model): Chain;
  /** Why a strategy builds no chain, although the model has one; undefined if it builds one. */
  unbuilt(strategy: 'textbook' | 'short', model: Model): string | undefined;
  /** How a model of this kind begins in formal/Model.v; undefined if it has none. */
  readonly coq?: string;
}

/** How many rounds are too few to solve a task. */
export interface Bound<M> {
  /** The maximum number of rounds that are provably too few. Negative if none is needed. */
  most(model: M): number;
  /** Why there is no proof for more rounds, such as those of this model. */
  reason(model: M): string;
}
