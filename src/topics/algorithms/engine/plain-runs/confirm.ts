/*
 * Repeats what a search has found in a plain run, in which each process has its own instance of the
 * program and states are never copied (`../runtime/instances.ts`).
 */

import {
  type AlgorithmFault,
  type MisbehaviourFault,
  type NotDeterministicFault,
  outcomeOf,
} from '../../algorithm/fault.js';
import { describeDecision, type Outcome } from '../../algorithm/outcome.js';
import type { Simulator, Trial } from '../runtime/simulator/simulator.js';
import { differenceInOutcome, discardError } from './transcript.js';

/**
 * Checks that a misbehaviour also occurs in the plain run of its execution.
 * @throws AlgorithmFaultError if it does not
 */
export function confirmFault(simulator: Simulator, fault: AlgorithmFault): void {
  if (isInOneCall(fault)) confirmTrials(simulator, [{ kind: 'faulty', fault }]);
  if (fault.code === 'algorithm.not-deterministic') confirmNondeterminism(simulator, fault);
}

/** @throws AlgorithmFaultError unless the plain runs of these executions have the same decisions */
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
    if (difference) throw discardError(simulator, difference);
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
  throw discardError(simulator, {
    execution: executions[side]!,
    process,
    plain: `decides ${one}`,
    searched,
  });
}

/** The misbehaviours that sameview's own copying or sharing could have caused. */
function isInOneCall(fault: AlgorithmFault): fault is MisbehaviourFault {
  return ['algorithm.threw', 'algorithm.message', 'algorithm.decision'].includes(fault.code);
}
