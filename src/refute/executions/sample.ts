import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { isByzantine } from '../../lower-bound/failures/adversary.js';
import { randomAttacks } from '../byzantine/random-attacks.js';
import type { Simulator } from '../simulator/simulator.js';
import { randomExecutions } from './random.js';

/**
 * An endless, seeded stream of random executions for any failure model. Byzantine messages depend
 * on the algorithm, so this may run it.
 * @throws NoAnswer
 */
export function sampledExecutions(simulator: Simulator, seed: number): Generator<Execution, never> {
  const { model } = simulator;
  return isByzantine(model) ? randomAttacks(simulator, seed) : randomExecutions(model, seed);
}

/** Limits on the total executions and messages in a sample that the user did not ask for. */
export const SAMPLE_LIMITS = { executions: 10_000, messages: 20_000_000 };

/** The number of random executions that take a few seconds. */
export function affordableSample({ n, rounds }: Model): number {
  const { executions, messages } = SAMPLE_LIMITS;
  return Math.min(executions, Math.ceil(messages / (n * n * (rounds + 1))));
}
