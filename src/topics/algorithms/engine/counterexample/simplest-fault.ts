import type { Execution } from '../../../../kernel/model/execution.js';
import type { AlgorithmFault } from '../../algorithm/fault.js';
import type { Simulator } from '../runtime/simulator/simulator.js';
import { shrinkExecution } from './shrink.js';

/** Shrinks the execution in which an exception occurs. Other faults are returned unchanged. */
export function simplestFault(
  simulator: Simulator,
  fault: AlgorithmFault,
  limit: number,
): AlgorithmFault {
  if (fault.code !== 'algorithm.threw') return fault;
  const sameIn = (execution: Execution) => {
    const trial = simulator.observe(execution);
    const trialFault = trial.kind === 'faulty' ? trial.fault : undefined;
    return trialFault?.code === fault.code && placeOf(trialFault) === placeOf(fault)
      ? trialFault
      : undefined;
  };
  const stillThrows = (execution: Execution) => sameIn(execution) !== undefined;
  return sameIn(shrinkExecution(simulator, fault.execution, stillThrows, limit)) ?? fault;
}

function placeOf({ call, stack, error }: AlgorithmFault & { code: 'algorithm.threw' }): string {
  return `${call.function} ${stack?.[0] ?? error}`;
}
