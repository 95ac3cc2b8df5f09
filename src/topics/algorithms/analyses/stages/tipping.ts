import type { Value } from '../../../../kernel/model/execution.js';
import { failuresOf } from '../../../../model/failures/failure-kinds.js';
import { at, type Chain, Walk } from '../../../../similarity/chain/chain.js';
import { length } from '../../../../similarity/chain/derivation.js';
import { isValue } from '../../algorithm/decided-value.js';
import { AlgorithmFaultError, nondeterminism, outcomeOf } from '../../algorithm/fault.js';
import type { Outcome } from '../../algorithm/outcome.js';
import {
  type Counterexample,
  comparedValue,
  correctProcesses,
  counterexample,
  type Problem,
} from '../../algorithm/property.js';
import type { Simulator } from '../../engine/runtime/simulator/simulator.js';

/**
 * The link at which the decision changes. In a chain of `links` links, `before` is execution
 * `index` − 1 and `after` is execution `index`. The `witness` has the same view in both. `name` is
 * the chain's name for `after`.
 */
export interface Tipping {
  readonly links: bigint;
  readonly index: bigint;
  readonly name: string;
  readonly before: Outcome;
  readonly after: Outcome;
  readonly witness: number;
}

/**
 * Where the algorithm fails: at one end of the chain, or at the link where the decision changes.
 */
export interface FailurePoint {
  readonly counterexample: Counterexample;
  readonly tipping?: Tipping;
}

/**
 * Runs the algorithm along a chain from α^0 to α^n. By validity it decides 0 at the start and 1 at
 * the end, so the decision changes at some link, and one of that link's executions violates a
 * property. Bisection needs at most ⌈log2 L⌉ + 2 executions for L links.
 * @throws AlgorithmFaultError
 * @lemma tipping point
 */
export function tippingPoint(simulator: Simulator, chain: Chain, problem: Problem): FailurePoint {
  const ends: Place[] = [];
  // @lemma L4
  for (const index of [0n, length(chain.derivation)]) {
    const outcome = outcomeOf(
      simulator.run(index === 0n ? chain.start : at(chain, index).execution),
    );
    const found = counterexample(outcome, problem);
    if (found) return { counterexample: found };
    ends.push({ index, outcome });
  }
  const [below, above] = bisect(simulator, chain, ends[0]!, ends[1]!);
  // Many algorithms abandon their value after a lost message. The proof shows a stronger failure.
  const { blamesProcesses } = failuresOf(simulator.model);
  const properties = problem.properties.filter((it) => blamesProcesses || it !== 'validity');
  return conclude(chain, { ...problem, properties }, below.outcome, above);
}

interface Place {
  readonly index: bigint;
  readonly outcome: Outcome;
}

/**
 * Bisects until `low`, which decides 0, is adjacent to `high`, which does not. Only these two
 * executions need to be repeated.
 */
function bisect(simulator: Simulator, chain: Chain, low: Place, high: Place): [Place, Place] {
  let [below, above] = [low, high];
  while (above.index - below.index > 1n) {
    const index = (below.index + above.index) / 2n;
    const outcome = outcomeOf(simulator.runOnce(at(chain, index).execution));
    if (decision(outcome) === decision(low.outcome)) below = { index, outcome };
    else above = { index, outcome };
  }
  for (const { outcome } of [below, above]) outcomeOf(simulator.repeat(outcome));
  return [below, above];
}

/**
 * The decision of an execution's first correct process. If agreement and termination hold, this is
 * the decision of the whole execution.
 */
function decision(outcome: Outcome): Value | undefined {
  return outcome.decisions[correctProcesses(outcome)[0]!]?.value;
}

/**
 * One of the link's two executions is a counterexample, unless the witness decided differently on
 * the same view.
 * @lemma L2
 */
function conclude(
  chain: Chain,
  problem: Problem,
  before: Outcome,
  { index, outcome: after }: Place,
): FailurePoint {
  const walk = new Walk(chain, index);
  const witness = walk.current.witness!;
  const fault = nondeterminism(before, after, [witness]);
  if (fault) throw new AlgorithmFaultError(fault);
  const found = counterexample(before, problem) ?? counterexample(after, problem);
  if (found === undefined)
    throw new Error(`execution ${index} of the chain: the decision tips and nothing is violated`);
  const links = length(chain.derivation);
  const tipping = { links, index, name: walk.name, before, after, witness };
  return { tipping, counterexample: found };
}

/** The common decision of the correct processes in execution `index` of a chain, or `broken`. */
export interface Sample {
  readonly index: bigint;
  readonly decides: Value | 'broken';
}

/** Runs the algorithm in up to `count` evenly spaced executions of a chain, including both ends. */
export function samplesAlong(simulator: Simulator, chain: Chain, count: number): readonly Sample[] {
  const last = length(chain.derivation);
  const steps = last < BigInt(count) ? last : BigInt(count - 1);
  return Array.from({ length: Number(steps) + 1 }, (_, i) => {
    const index = steps === 0n ? 0n : (last * BigInt(i)) / steps;
    return { index, decides: decided(simulator, chain, index) };
  });
}

function decided(simulator: Simulator, chain: Chain, index: bigint): Sample['decides'] {
  const outcome = simulator.run(at(chain, index).execution);
  if (outcome.kind === 'faulty') return 'broken';
  const values = new Set(correctProcesses(outcome).map((p) => outcome.decisions[p]?.value));
  const [first] = values;
  const value = first === undefined ? undefined : comparedValue(first, simulator.model);
  return values.size === 1 && isValue(value, simulator.model) ? value : 'broken';
}
