import type { Work } from '../../work.js';
import {
  type AlgorithmFault,
  type MisbehaviourFault,
  type NotDeterministicFault,
  outcomeOf,
  type Unjudged,
} from '../algorithm/fault.js';
import { describeDecision, type Outcome } from '../algorithm/outcome.js';
import type { Judgement, TooSlow } from '../plan/refutation.js';
import type { Simulator, Trial } from '../runtime/simulator/simulator.js';
import { differenceInOutcome, discarding } from './transcript.js';
import { assumptionsFromVariants } from './variants.js';

/**
 * Checks that a counterexample or a misbehaviour also occurs in the plain run of its execution.
 * @throws NoAnswer if it does not
 */
export function* confirmed<Result extends Judgement | TooSlow | Unjudged>(
  simulator: Simulator,
  result: Result,
): Work<Result> {
  if (result.kind === 'faulty' && isInOneCall(result.fault))
    confirmTrials(simulator, [{ kind: 'faulty', fault: result.fault }]);
  if (result.kind === 'faulty' && result.fault.code === 'algorithm.not-deterministic')
    confirmNondeterminism(simulator, result.fault);
  if (result.kind !== 'refuted') return result;
  const { counterexample } = result.shrunk;
  confirmOutcomes(simulator, [...new Set([counterexample, result.counterexample])]);
  // Even in plain runs, the processes may share an installed library.
  const assumptions = [
    ...(simulator.effects.unknown ?? []).filter(({ kind }) => kind === 'library'),
    ...(yield* assumptionsFromVariants(simulator, [counterexample])),
  ];
  return assumptions.length === 0 ? result : { ...result, assumptions };
}

/** @throws NoAnswer unless the plain runs of these executions have the same decisions */
export function confirmOutcomes(simulator: Simulator, outcomes: readonly Outcome[]): void {
  confirmTrials(
    simulator,
    outcomes.map((it) => ({ ...it, kind: 'ran' })),
  );
}

function confirmTrials(simulator: Simulator, trials: readonly Trial[]): void {
  const plain = simulator.plainRuns();
  if (plain === simulator) return;
  for (const trial of trials) {
    const { execution } = trial.kind === 'ran' ? trial : trial.fault;
    const difference = differenceInOutcome(plain.runOnce(execution), trial);
    if (difference) throw discarding(difference);
  }
}

/** Data that leaks between the processes of one instance looks like nondeterminism. */
function confirmNondeterminism(simulator: Simulator, fault: NotDeterministicFault): void {
  const plain = simulator.plainRuns();
  if (plain === simulator || simulator.effects.unrepeatable) return;
  const { process } = fault;
  const executions = [fault.execution, fault.other];
  const [one, other] = executions.map((it) =>
    describeDecision(outcomeOf(plain.runOnce(it)).decisions[process]),
  );
  if (one !== other) return;
  const side = Number(fault.decisions[0] === one);
  const searched = `decides ${fault.decisions[side]}`;
  throw discarding({ execution: executions[side]!, process, plain: `decides ${one}`, searched });
}

/** The misbehaviours that sameview's own copying or sharing could have caused. */
function isInOneCall(fault: AlgorithmFault): fault is MisbehaviourFault {
  return ['algorithm.threw', 'algorithm.message', 'algorithm.decision'].includes(fault.code);
}
