import type { Model } from '../../kernel/model/model.js';

/** The status of a chain whose links are valid, but which is not a proof. */
export const UNFINISHED = 'valid so far';

/** The end that makes a chain from the execution `start` a proof. */
export function goalOf({ n, problem }: Model, start: string): string {
  const [zeros, ones] = ['0'.repeat(n), '1'.repeat(n)];
  if (problem !== undefined) return 'the opposite forced decision';
  return { [zeros]: ones, [ones]: zeros }[start] ?? `${ones}, starting from ${zeros}`;
}

/** What a valid chain lacks before it proves a bound, from the JSON fields of `check`. */
export function missingFrom(data: Readonly<Record<string, unknown>> = {}): string | undefined {
  const { verdict, claim, model, start, end } = data;
  if (verdict === 'sketch') return 'For a proof, replace each gap with its links.';
  if (verdict !== 'accepted' || claim !== 'similar') return undefined;
  return `For a proof, continue from ${end} to ${goalOf(model as Model, String(start))}.`;
}
