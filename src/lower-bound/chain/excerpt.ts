import type { Model } from '../../kernel/model/model.js';
import { type Chain, type Step, Walk } from './chain.js';

/** Executions of a chain that follow each other. */
export interface Excerpt {
  readonly model: Model;
  readonly steps: readonly NumberedStep[];
}

/**
 * An execution of a chain with its number from 0. `witness` is of the link from the execution
 * before; `name` is what the chain's construction calls the execution.
 */
export interface NumberedStep extends Step {
  readonly index: bigint;
  readonly name: string | undefined;
}

/** The executions `from` to `to` of a chain, both included. The chain must have them. */
export function excerpt(chain: Chain, from: bigint, to: bigint): Excerpt {
  const walk = new Walk(chain, from);
  const steps: NumberedStep[] = [{ index: from, ...walk.current, name: walk.name }];
  for (let index = from + 1n; index <= to; index++) {
    const step = walk.next();
    if (step === undefined) throw new RangeError(`the chain has no execution ${index}`);
    steps.push({ index, ...step, name: walk.name });
  }
  return { model: chain.model, steps };
}
