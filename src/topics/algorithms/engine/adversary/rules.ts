import type { Execution } from '../../../../kernel/model/execution.js';
import type { Forge } from '../../../../model/failures/adversary.js';
import type { AlgorithmExecutionFault } from '../../../../model/failures/failure-kind.js';
import type { Fates } from '../../../../model/failures/fate.js';
import type { Counterexample, Problem, Validity } from '../../algorithm/property.js';
import type { Simulator } from '../runtime/simulator/simulator.js';
import type { HexagonRun } from './byzantine/hexagon.js';
import type { Unfit } from './unfit.js';

/**
 * What the adversary may do in one model, in every form that testing an algorithm needs. All forms
 * must describe the same executions, which
 * `test/topics/algorithms/engine/adversary/conformance.slow.test.ts` checks.
 */
export interface AdversaryRules {
  /** Why an execution is not one of the model's, or undefined if it is. */
  validate(execution: Execution): AlgorithmExecutionFault | undefined;
  /**
   * An endless, seeded stream of random executions. It may run the algorithm.
   * @throws AlgorithmFaultError
   */
  sample(simulator: Simulator, seed: number): Generator<Execution, never>;
  /** Every execution. Missing if the executions depend on the algorithm. */
  readonly all?: ExecutionList & {
    /** The executions that continue `past`, which has no failures after round `done`. */
    after(past: Execution, done: number): Iterable<Execution>;
  };
  /** Fewer executions, which are enough to find any violation of a standard property. */
  readonly canonical?: ExecutionList;

  /** The choices that the exhaustive search explores for each process and round. */
  readonly fates: Fates;
  /** Present if processes can be Byzantine, which they then are from the start. */
  readonly forging?: ForgingRules;

  /**
   * Present if no number of rounds is enough for consensus. It applies the impossibility proof to
   * an algorithm, and returns a counterexample that the simulator has confirmed.
   * @throws AlgorithmFaultError
   */
  readonly impossibility?: (
    simulator: Simulator,
    problem: Problem,
  ) => { readonly counterexample: Counterexample; readonly hexagon: HexagonRun } | Unfit;
  /** How validity is defined unless the user asks for something else. */
  readonly defaults: { readonly validity: Validity; readonly ignoresFaultyInputs?: true };
  /** @param addsMessages whether the algorithm has `byzantineMessages` */
  caveats(addsMessages: boolean): Caveats;
}

/** What a Byzantine process can send. */
export interface ForgingRules {
  readonly forge: Forge;
  /** Whether a correct process's signature can only be copied. */
  readonly isSigned: boolean;
}

/** A lazy list of executions. */
export interface ExecutionList {
  list(): Iterable<Execution>;
  /** Undefined if counting would be too slow. */
  count(): bigint | undefined;
}

/** What a reader must know about a verdict's limits, in sentences. */
export interface Caveats {
  /** For any search that found no counterexample: which failures were tried. */
  readonly search: readonly string[];
  /** For a proof: the same, together with what the model assumes about the network. */
  readonly proof: readonly string[];
  /** `proof` in a line or two, for a reader who has been told the model's name and size. */
  readonly brief: readonly string[];
}
