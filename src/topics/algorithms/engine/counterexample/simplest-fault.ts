import type { Execution } from '../../../../kernel/model/execution.js';
import type { AlgorithmFault, ThrownFault } from '../../algorithm/fault.js';
import type { Simulator } from '../runtime/simulator/simulator.js';
import { shrinkExecution } from './shrink.js';

/** Shrinks the execution in which an exception occurs. Other faults are returned unchanged. */
export function simplestFault(
  simulator: Simulator,
  fault: AlgorithmFault,
  limit: number,
): AlgorithmFault {
  if (fault.code !== 'algorithm.threw') return fault;
  const isSame = (other: AlgorithmFault): other is ThrownFault =>
    other.code === fault.code && placeOf(other) === placeOf(fault);
  return shrinkFault(simulator, fault.execution, isSame, limit) ?? fault;
}

/** Shrinks an execution while it has a matching fault, and returns the fault in the result. */
export function shrinkFault<Fault extends AlgorithmFault>(
  simulator: Simulator,
  execution: Execution,
  matches: (fault: AlgorithmFault) => fault is Fault,
  limit: number,
): Fault | undefined {
  const faultIn = (other: Execution): Fault | undefined => {
    const trial = simulator.observe(other);
    return trial.kind === 'faulty' && matches(trial.fault) ? trial.fault : undefined;
  };
  return faultIn(shrinkExecution(simulator, execution, (it) => faultIn(it) !== undefined, limit));
}

function placeOf({ call, stack, error }: ThrownFault): string {
  return `${call.function} ${stack?.[0] ?? error}`;
}
