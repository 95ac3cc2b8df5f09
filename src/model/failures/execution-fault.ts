import type { Execution } from '../../kernel/model/execution.js';
import { PackedExecution } from '../../kernel/model/packed-execution.js';
import type { AlgorithmModel } from './adversary.js';
import type { AlgorithmExecutionFault } from './failure-kind.js';
import { failuresOf } from './failure-kinds.js';

/** Why an execution is not one of the model's, or undefined if it is. */
export function executionFault(
  model: AlgorithmModel,
  execution: Execution,
): AlgorithmExecutionFault | undefined {
  return new PackedExecution(model).load(execution) ?? failuresOf(model).excludes?.(execution);
}
