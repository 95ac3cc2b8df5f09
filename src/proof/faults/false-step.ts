import type { Execution, Model } from '../../kernel/index.js';
import type { FaultyChain } from './faults.js';

/** The instance of a ~ or ≈ for which a statement fails. */
export interface FalseStep {
  readonly model: Model;
  /** The number of the first process in the text. */
  readonly first: number | undefined;
  readonly executions: readonly [before: Execution, after: Execution];
  /** What the author calls them, where that is not plain notation. */
  readonly names?: readonly (string | undefined)[] | undefined;
  /** The witness that the author has named. */
  readonly witness?: number | undefined;
  readonly isGap?: boolean;
}

/** Returns the first fault's instance, if it is a false step between two valid executions. */
export function falseStepOf({ faults: [fault], model, first }: FaultyChain): FalseStep | undefined {
  if (model === undefined || fault.kind === 'unreadable') return undefined;
  if (fault.kind === 'demand') return fault.gap && { ...fault.gap, model, first, isGap: true };
  const { before, execution, fault: cause } = fault.rejected;
  if (!before || !execution || !('standings' in cause)) return undefined;
  const witness = 'witness' in cause ? cause.witness : undefined;
  return { model, first, executions: [before, execution], names: fault.names, witness };
}
