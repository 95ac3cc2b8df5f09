import type { Execution, ExecutionFault, Value } from '../../kernel/model/execution.js';
import type { Model, OmissionKind, Path } from '../../kernel/model/model.js';
import type { SetAgreementModel } from '../../kernel/set-agreement/model.js';

/**
 * The failure state before a round: which processes have failed, and which of those have stopped
 * taking steps. Sets of processes are bit sets.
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
 * A set of round outcomes. Process p hears every process in `must[p]` and any subset of `may[p]`,
 * independently of what the others hear. Both are empty if p takes no step in this round or later.
 * Otherwise `must[p]` includes p itself. `faulty` is the set of processes that have failed in this
 * round or earlier.
 */
export interface RoundOutcome {
  readonly faulty: number;
  readonly must: readonly number[];
  readonly may: readonly number[];
}

/**
 * One outcome of a round. `heard[p]` is the set of processes that p receives from, including
 * itself, or 0 if p takes no step in this round or later.
 */
export interface Delivery {
  readonly faulty: number;
  readonly heard: readonly number[];
}

/**
 * An execution as the graph represents it: the inputs (p0 first) and each round's outcome (round 1
 * first).
 */
export interface History {
  readonly inputs: readonly Value[];
  readonly rounds: readonly Delivery[];
}

/**
 * The possible outcomes of a round, and the executions that they produce. The similarity graph
 * needs nothing else.
 */
export interface FailureModel {
  /**
   * Every possible outcome of the next round. Outcomes that no correct process can ever distinguish
   * need to be listed only once. In the last round, all correct processes have the same choice of
   * senders (apart from themselves), unless `coupledWays` is defined.
   */
  ways(situation: FailedSoFar): readonly RoundOutcome[];
  /**
   * The number of outcomes per round, for failure models in which what one receiver misses limits
   * what the others may miss. Any two outcomes can be distinguished by some correct process. The
   * graph then lists every execution, and knows in advance whether there are too many.
   */
  coupledWays?(model: Model): number;
  /** The execution with this history, in which the same processes are faulty. */
  execution(history: History): Execution;
}

/** A failure model: what may fail in an execution, and the bounds that follow. */
export interface FailureKind extends FailureModel {
  /** Whether f counts faulty processes. If not, all processes are always correct. */
  readonly blamesProcesses: boolean;
  /** What may fail, as a clause that follows "in this model". */
  readonly allows: string;
  /** Like `allows`, but numbers processes from `first`. Needed only if `allows` names one. */
  allowsNumbered?(first: number): string;
  /** The valid range of f for n processes, as a sentence. */
  rangeOfF(n: number): string;
  /** What may fail, as a clause that follows "if": `up to 2 processes may crash`. */
  condition(f: number): string;
  /** Like `condition`, as a noun phrase that follows "with": `up to 2 crashes`, or `no crashes`. */
  budget(f: number): string;
  /** The kinds of omissions that an execution may have. */
  readonly omits: readonly OmissionKind[];
  /** The kind of omission that can lose a message between running processes; undefined if none. */
  lossOf(isSenderFaulty: boolean, isReceiverFaulty: boolean): OmissionKind | undefined;
  /** Maximum number of messages lost per round. */
  mostLost(model: Model): number;
  /** Maximum number of processes that become faulty in one round. */
  readonly mostAtOnce: number;
  /** Maximum number of processes that may crash or omit messages in a model. */
  mostFailing(model: Model): number;
  /** Returns the execution without the failures that exceed the model's limits. */
  allowed(execution: Execution, model: Model): Execution;
  /** For a narrower model than the kernel's: why an execution that passes the kernel is invalid. */
  excludes?(execution: Execution): AlgorithmExecutionFault | undefined;
  /**
   * The bounds that a chain can prove for consensus, and that simplices can for k-set agreement.
   */
  readonly consensus: Bound<Model>;
  readonly setAgreement: Bound<SetAgreementModel>;
  /** Names the construction of the textbook chain from α^0 to α^n. */
  readonly construction: 'crashes' | 'one-per-round' | 'losses';
  /** Explains why a strategy cannot build a chain that exists. Returns undefined if it can. */
  unbuilt(strategy: 'textbook' | 'short', model: Model): string | undefined;
  /**
   * How a term for this kind of model begins in formal/Model.v. Undefined if it is not formalised.
   */
  readonly coq?: string;
}

/** A crash that reaches one running process but not another, in a model with clean crashes. */
export interface UncleanCrash {
  readonly code: 'execution.unclean-crash';
  readonly path: Path;
  readonly process: number;
  readonly round: number;
  readonly reached: number;
  readonly missed: number;
}

/** Why an execution is invalid in a model that an algorithm runs in. */
export type AlgorithmExecutionFault = ExecutionFault | UncleanCrash;

/** How many rounds are too few to solve a task. */
export interface Bound<M> {
  /**
   * The maximum number of rounds that are provably too few. Negative if the task needs no rounds.
   */
  most(model: M): number;
  /** Explains why there is no proof for this model, which has more rounds than `most`. */
  reason(model: M): string;
}
