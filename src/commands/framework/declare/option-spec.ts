import type { CompletionWords } from '../../options/completions.js';
import type { OptionTraits } from './option-traits.js';

/** An option as plain data, from which both commander and the library learn how to read it. */
export interface OptionSpec extends OptionTraits {
  /** Such as `-n, --processes <count>`. */
  readonly flags: string;
  readonly description: string;
  /** Parses one value, also if the option is repeated. @throws InvalidValue or CommandError */
  readonly parse?: (text: string) => unknown;
  /** The values that help and shell completion list. */
  readonly choices?: readonly string[];
  /** The words that a shell completes, if other values are allowed too. */
  readonly completions?: CompletionWords;
  readonly isRequired?: true;
  /** Set if help and completion leave it out. */
  readonly isHidden?: true;
  readonly default?: unknown;
  readonly defaultDescription?: string;
  /** The fields of the options that it cannot be combined with. */
  readonly conflicts?: readonly string[];
  /** The values that it gives to other fields, unless their own options are given. */
  readonly implies?: Readonly<Record<string, unknown>>;
  /** Where its parsed value goes, if that is not its name in its table. */
  readonly field?: string;
}

/** An option whose choices depend on its command. */
export interface ChoiceSpec<Flags extends string, Value> extends Omit<OptionSpec, 'default'> {
  readonly flags: Flags;
  readonly parse: (text: string) => Value;
}

/** A command's options in the order of its help, by the names that a program uses for them. */
export type OptionTable = Readonly<Record<string, OptionSpec>>;

type OptionValue<Spec> = Spec extends { readonly multiple: 'repeated' } | Flagged<`${string}...>`>
  ? readonly SingleValue<Spec>[]
  : SingleValue<Spec>;

type SingleValue<Spec> = Spec extends { readonly parse: (text: string) => infer Value }
  ? Value
  : Spec extends Flagged<`${string}<${string}`>
    ? string
    : Spec extends Flagged<`--no-${string}`>
      ? false | DefaultOf<Spec>
      : true;

type Flagged<Flags> = { readonly flags: Flags };

type DefaultOf<Spec> = Spec extends { readonly default: infer Value } ? Value : never;

type AlwaysThere = { readonly default: unknown } | { readonly isRequired: true };

type FieldOf<Spec, Name> = Spec extends { readonly field: infer Field extends string }
  ? Field
  : Name;

/** What a command gets for the options in a table. */
export type ParsedOptions<Table> = {
  readonly [Name in keyof Table as FieldOf<Table[Name], Name>]?: OptionValue<Table[Name]>;
} & {
  readonly [Name in keyof Table as Table[Name] extends AlwaysThere
    ? FieldOf<Table[Name], Name>
    : never]: OptionValue<Table[Name]>;
};

/** Says in a sentence why an option cannot have a value. Commander recognises it by its code. */
export class InvalidValue extends Error {
  readonly code = 'commander.invalidArgument';
}

/** The part of a specification that allows only these words. */
export function oneOf<const Choice extends string>(
  choices: readonly Choice[],
): {
  readonly choices: readonly Choice[];
  readonly parse: (text: string) => Choice;
} {
  return {
    choices,
    parse(text) {
      const choice = choices.find((it) => it === text);
      if (choice === undefined)
        throw new InvalidValue(`Allowed choices are ${choices.join(', ')}.`);
      return choice;
    },
  };
}
