import type { Model } from '../../../../../kernel/model/model.js';

/** Limits on the total executions and messages in a sample that the user did not ask for. */
export const SAMPLE_LIMITS = { executions: 10_000, messages: 20_000_000 };

/** The number of random executions that take a few seconds. */
export function affordableSample({ n, rounds }: Model): number {
  const { executions, messages } = SAMPLE_LIMITS;
  return Math.min(executions, Math.ceil(messages / (n * n * (rounds + 1))));
}
