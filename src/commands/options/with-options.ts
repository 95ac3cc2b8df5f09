import type { Command, Option } from '@commander-js/extra-typings';

/** Adds options whose type the caller states, because inferring it for many options is slow. */
export function withOptions<T>(command: object, options: readonly Option[]): T {
  for (const option of options) (command as Command).addOption(option);
  return command as T;
}
