import type { Command, Option, OptionValues } from '@commander-js/extra-typings';
import { optionFrom } from '../framework/declare/option.js';
import type { OptionTable, ParsedOptions } from '../framework/declare/option-spec.js';

/** Adds options whose type the caller states, because inferring it for many options is slow. */
export function withOptions<T>(command: object, options: readonly Option[]): T {
  for (const option of options) (command as Command).addOption(option);
  return command as T;
}

/** Adds the options in a table. */
export function withTable<
  A extends unknown[],
  O extends OptionValues,
  G extends OptionValues,
  Table extends OptionTable,
>(command: Command<A, O, G>, table: Table): Command<A, O & ParsedOptions<Table>, G> {
  return withOptions(
    command,
    Object.values(table).map((it) => optionFrom(it) as Option),
  );
}
