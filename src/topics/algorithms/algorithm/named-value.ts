import type { Value } from '../../../kernel/model/execution.js';

/** The value that a decision names, as a string or through the value of an enum member. */
export function namedValue(
  decision: unknown,
  names: readonly string[] | undefined,
): Value | undefined {
  const { $word } = Object(decision);
  if (typeof $word === 'number') return $word;
  const index = names?.indexOf($word ?? decision) ?? -1;
  return index < 0 ? undefined : index;
}
