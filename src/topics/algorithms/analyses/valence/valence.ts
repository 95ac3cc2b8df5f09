/*
 * Valence: which values can still be decided from a configuration. Start at `valence`.
 *
 *   graph.ts        the valence of every configuration, computed backwards from the last round
 *   build-graph.ts  builds that graph, and rejects algorithms for which merging is unsound
 *   adversary.ts    the failures that keep an algorithm bivalent longest
 *   proof.ts        the bivalence proof of the f+1 bound, applied to a too-fast algorithm
 *   tree.ts         the part of the tree of configurations that is worth drawing
 */

import type { Execution } from '../../../../kernel/model/execution.js';
import type { Model } from '../../../../kernel/model/model.js';
import { allInputs } from '../../../../model/failures/every-execution.js';
import type { AlgorithmExecutionFault } from '../../../../model/failures/failure-kind.js';
import { mayCrashMidway } from '../../../../model/failures/fate.js';
import { provableRounds } from '../../../../similarity/generate/provable.js';
import { LimitReached, runToEnd, type Work, withinLimit } from '../../../../support/work.js';
import type { Algorithm } from '../../algorithm/algorithm.js';
import { COINS, checkedCoin } from '../../algorithm/coin.js';
import { catchFault, faultWithCoin, outcomeOf, type Unjudged } from '../../algorithm/fault.js';
import { modelOf, type NoModel, type Setting } from '../../algorithm/setting-model.js';
import { adversaryOf } from '../../engine/adversary/adversaries.js';
import { simplestFault } from '../../engine/counterexample/simplest-fault.js';
import { adapted } from '../../engine/runtime/guarded.js';
import { Instances } from '../../engine/runtime/instances.js';
import type { Recorder } from '../../engine/runtime/recorder.js';
import { reportedEffects, type SideEffects } from '../../engine/runtime/side-effects.js';
import { Simulator } from '../../engine/runtime/simulator/simulator.js';
import { withInstances } from '../plan/follow-plan.js';
import { configurationOf, longestBivalentPath } from './adversary.js';
import { assertPredicted, buildGraph } from './build-graph.js';
import { isBivalent, type Prospect, type RoundConfiguration, type ValenceGraph } from './graph.js';
import { type BivalenceProof, bivalenceProof } from './proof.js';
import { treeAround, type ValenceLevel } from './tree.js';

/** The default limit on merged configurations. */
export const MAX_CONFIGURATIONS = 200_000;

/** The options of `valence`. Only `n` and `f` are required. The coin defaults to 0.5. */
export interface ValenceRequest extends Omit<Setting, 'agreement'> {
  /** An execution whose valence after each round is wanted. */
  readonly execution?: Execution | undefined;
  /** Maximum number of configurations, after merging equal ones. Default: 200,000. */
  readonly limit?: number | undefined;
  /** Skips the check for data outside the processes' states, as in `refute`. */
  readonly assumeStateless?: boolean | undefined;
  /** The `PYTHONHASHSEED` of a Python program. Default: 0. */
  readonly hashSeed?: number | undefined;
}

/** The valences of an algorithm in one model. */
export interface Valences {
  readonly kind: 'valences';
  readonly algorithm: string;
  readonly model: Model;
  /** The common coin for which the valences hold, if the algorithm uses one. */
  readonly coin?: number;
  readonly sideEffects?: SideEffects;
  /** The number of configurations after merging. */
  readonly states: number;
  /** Every initial configuration, in lexicographic order of the inputs. */
  readonly initial: readonly RoundConfiguration[];
  /** The inputs of the bivalent initial configurations, such as "011". */
  readonly bivalentInputs: readonly string[];
  /** A longest path of bivalent configurations, indexed by round. Empty if there is none. */
  readonly adversary: readonly RoundConfiguration[];
  /** The configurations of the requested execution, indexed by round. */
  readonly along?: readonly RoundConfiguration[];
  /** Present if the algorithm has too few rounds for crashes and no execution was requested. */
  readonly proof?: BivalenceProof;
  /** The tree around `along`, or else the proof's path, or else the adversary's. */
  readonly tree: readonly ValenceLevel[];
}

/** `no-valences` means that the limit was exceeded, or that the failures are Byzantine. */
export type ValenceResult =
  | Valences
  | { readonly kind: 'no-valences'; readonly model: Model; readonly because: 'limit' | 'byzantine' }
  | {
      readonly kind: 'no-execution';
      readonly model: Model;
      readonly fault: AlgorithmExecutionFault;
    }
  | NoModel
  | Unjudged;

/** Computes which values correct processes can still decide from each configuration. */
export function valence(algorithm: Algorithm, request: ValenceRequest): ValenceResult {
  return runToEnd(valenceInSteps(algorithm, request));
}

/** Like `valence`, but runs in interruptible steps. */
export function* valenceInSteps(
  algorithm: Algorithm,
  request: ValenceRequest,
  recorder?: Recorder,
): Work<ValenceResult> {
  const adaptedAlgorithm = adapted(algorithm, request);
  const found = modelOf(adaptedAlgorithm, { ...request, properties: [] });
  if ('kind' in found) return found;
  // Valences are sets of values, and no check sees the decisions here.
  const { keepsNames: _, ...model } = found;
  const { forging, validate } = adversaryOf(model);
  if (forging) return { kind: 'no-valences', model, because: 'byzantine' };
  const { execution } = request;
  const fault = execution && validate(execution);
  if (fault) return { kind: 'no-execution', model, fault };
  const coin = adaptedAlgorithm.usesCoin ? checkedCoin(request.coin ?? COINS[0]) : undefined;
  const instances = new Instances(new Simulator(adaptedAlgorithm, model, recorder), request);
  // At first, all processes share one instance of the program, which is watched for changes. If
  // that turns out to be unsound, the job starts again in another mode.
  return yield* withInstances(instances, 'watched', job);

  function* job(given: Simulator): Work<ValenceResult> {
    const simulator = given.withCoin(() => coin);
    const found = yield* withinLimit(catchFault(valencesIn(simulator, request)));
    if (found instanceof LimitReached)
      return { kind: 'no-valences', model: given.model, because: 'limit' };
    if (found.kind === 'valences') return { ...found, ...(coin !== undefined && { coin }) };
    // The algorithm misbehaved. If it threw, try up to 1000 executions to find a simpler case.
    return faultWithCoin({ ...found, fault: simplestFault(simulator, found.fault, 1000) }, coin);
  }
}

function* valencesIn(simulator: Simulator, request: ValenceRequest): Work<Valences> {
  const { algorithm, model, effects } = simulator;
  const { execution, limit = MAX_CONFIGURATIONS } = request;
  if ((model.values ?? 2) ** model.n > limit) throw new LimitReached();
  const graph = yield* buildGraph(simulator, limit);
  const initial = initialOf(graph, simulator);
  const adversary = longestBivalentPath(graph, initial).map(configurationOf);
  const found = {
    kind: 'valences',
    algorithm: algorithm.name,
    model,
    ...reportedEffects(effects),
    states: graph.states,
    initial: initial.map(configurationOf),
    bivalentInputs: initial.filter(isBivalent).map((it) => it.execution.inputs.join('')),
    adversary,
  } as const;
  if (execution) {
    assertPredicted(graph, simulator, outcomeOf(simulator.run(execution)));
    const along = Array.from({ length: model.rounds + 1 }, (_, round) =>
      configurationOf(graph.at(execution, round)),
    );
    return { ...found, along, tree: treeAround(graph, initial, along) };
  }
  if (isTooFast(model)) return { ...found, ...(yield* proofFor(simulator, graph, limit)) };
  return { ...found, tree: treeAround(graph, initial, adversary) };
}

/**
 * The initial configurations in lexicographic order. This takes two reversals, because `allInputs`
 * varies the first input fastest and counts down.
 */
function initialOf(graph: ValenceGraph, { model, recorder }: Simulator): readonly Prospect[] {
  return Array.from(allInputs(model.n, model.values ?? 2), (inputs) => {
    recorder.beginState();
    return graph.at({ inputs: inputs.toReversed(), crashes: [] }, 0);
  }).reverse();
}

/** Whether the model allows one crash per round, and the lower bound for those applies. */
function isTooFast(model: Model): boolean {
  const mayCrash = mayCrashMidway(adversaryOf(model).fates, model);
  return mayCrash && model.rounds <= provableRounds(onePerRound(model));
}

function onePerRound(model: Model): Model {
  return { ...model, failures: 'one-per-round' };
}

/** The proof needs a crash in every round, so it cannot use valences that allow several at once. */
function* proofFor(
  given: Simulator,
  existingGraph: ValenceGraph,
  limit: number,
): Work<Pick<Valences, 'proof' | 'tree'>> {
  const { algorithm, model, recorder, effects, plain } = given;
  const simulator = new Simulator(algorithm, onePerRound(model), recorder, effects, plain);
  const graph =
    model.failures === 'one-per-round' ? existingGraph : yield* buildGraph(simulator, limit);
  const initial = initialOf(graph, simulator);
  const proof = bivalenceProof(simulator, graph, initial);
  const { path, similar, counterexample } = proof;
  const ends = similar && [similar.execution, counterexample.execution];
  return { proof, tree: treeAround(graph, initial, path, ends) };
}
