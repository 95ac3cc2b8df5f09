import { similarity } from '../../../../kernel/chain/similarity.js';
import type { Execution } from '../../../../kernel/model/execution.js';
import { outcomeOf } from '../../algorithm/fault.js';
import type { Outcome } from '../../algorithm/outcome.js';
import { CONSENSUS, type Counterexample, counterexample } from '../../algorithm/property.js';
import type { Simulator } from '../../engine/runtime/simulator/simulator.js';
import { configurationOf, pathWhile } from './adversary.js';
import { assertPredicted } from './build-graph.js';
import { isBivalent, type Prospect, type RoundConfiguration, type ValenceGraph } from './graph.js';

/**
 * Aguilera and Toueg's proof (1999), applied to an algorithm with r ≤ min(f, n−2) rounds. Its
 * valences are those of the model with at most one crash per round.
 *
 * Some initial configuration is bivalent. Otherwise, two that differ in one input would have
 * different valences, although they are indistinguishable if that process crashes before sending.
 * Likewise, if a bivalent configuration had no bivalent successor, dropping one message of a
 * crashing process would flip the valence, which nobody notices if its receiver crashes next.
 */
export interface BivalenceProof {
  /**
   * Steps 1 and 2: a bivalent configuration for each round from 0 to r−1. The path is shorter
   * if a step fails, which is only possible if validity or termination is violated.
   */
  readonly path: readonly RoundConfiguration[];
  /** The execution in which the proof ends. */
  readonly counterexample: Counterexample;
  /** Step 3: an execution that the correct process `witness` cannot distinguish from that one. */
  readonly similar?: Outcome & { readonly witness: number };
}

const AGREEMENT = { ...CONSENSUS, properties: ['agreement', 'termination'] } as const;

/**
 * @param simulator runs a too-fast algorithm with at most one crash per round, like `graph`
 * @throws AlgorithmFaultError
 */
export function bivalenceProof(
  simulator: Simulator,
  graph: ValenceGraph,
  initial: readonly Prospect[],
): BivalenceProof {
  const { model } = simulator;
  const run = (execution: Execution): Outcome => {
    const outcome = outcomeOf(simulator.run(execution));
    assertPredicted(graph, simulator, outcome);
    return outcome;
  };
  const lastStalling = (from: Prospect) => pathWhile(graph, from, (it) => it.mayStall).at(-1)!;
  const goal = Math.max(0, model.rounds - 1);
  const first = initial.find((it) => it.bivalentUntil >= goal) ?? initial.find(isBivalent);
  if (first === undefined) {
    // If every execution terminates, all inputs have one valence, which unanimous inputs forbid.
    const start = initial.find((it) => it.mayStall);
    const invalid = ({ execution, valence }: Prospect) => !execution.inputs.includes(valence[0]!);
    const { execution } = start ? lastStalling(start) : initial.find(invalid)!;
    return { path: [], counterexample: counterexample(run(execution), CONSENSUS)! };
  }
  const until = Math.min(goal, first.bivalentUntil);
  const steps = pathWhile(
    graph,
    first,
    (it) => it.round <= goal && it.bivalentUntil >= until && isBivalent(it),
  );
  const [last, path] = [steps.at(-1)!, steps.map(configurationOf)];
  if (last.round < goal)
    return { path, counterexample: counterexample(run(lastStalling(last).execution), AGREEMENT)! };
  let before: Outcome | undefined;
  for (const execution of lastRounds(graph, last)) {
    const outcome = run(execution);
    const found = counterexample(outcome, AGREEMENT);
    if (found) return { path, counterexample: found, ...(before && linked(before, found)) };
    before = outcome;
  }
  throw new Error('the last round of the bivalence proof found no violation');

  function linked(outcome: Outcome, found: Counterexample): Pick<BivalenceProof, 'similar'> {
    if (found.violation.property !== 'agreement') return {};
    const compared = similarity(model, outcome.execution, found.execution);
    const [witness] = compared.kind === 'compared' ? compared.witnesses : [];
    if (witness === undefined) throw new Error('a link of the bivalence proof has no witness');
    return { similar: { ...outcome, witness } };
  }
}

/**
 * Ways to finish from a bivalent configuration: first without a crash, and then losing one more
 * message of a crashing process at a time, until another value is decided.
 */
function* lastRounds(graph: ValenceGraph, from: Prospect): Generator<Execution> {
  const { execution: past, round } = from;
  yield past;
  const [decided] = graph.at(past, round + 1).valence;
  const other = graph.successors(from).find((it) => it.valence.some((value) => value !== decided))!;
  const crash = other.execution.crashes.at(-1)!;
  const running = [...past.inputs.keys()].filter((p) =>
    other.execution.crashes.every((it) => it.process !== p),
  );
  let reaches = running;
  for (const missed of running.filter((p) => !crash.reaches.includes(p))) {
    reaches = reaches.filter((p) => p !== missed);
    yield { ...past, crashes: [...past.crashes, { ...crash, reaches }] };
  }
}
