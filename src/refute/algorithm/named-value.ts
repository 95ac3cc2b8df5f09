import type { Value } from '../../kernel/model/execution.js';

/** The value whose name a decision is, as a string or as the value of an enum member. */
export function namedValue(
  decision: unknown,
  names: readonly string[] | undefined,
): Value | undefined {
  const index = names?.indexOf(Object(decision).$word ?? decision) ?? -1;
  return index < 0 ? undefined : index;
}
