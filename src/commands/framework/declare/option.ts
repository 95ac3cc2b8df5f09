import { Argument, type CommandUnknownOpts, Option } from '@commander-js/extra-typings';
import type { OptionSpec } from './option-spec.js';
import type { OptionTraits, PathKind } from './option-traits.js';

const TRAITS = new WeakMap<object, Partial<OptionTraits>>();

/** Declares an option. */
export function option<Flags extends string>(
  flags: Flags,
  description: string,
  traits: OptionTraits,
): Option<Flags> {
  return withTraits(new Option(flags, description), traits);
}

/** Commander's form of a specification, for a command that adds its options one by one. */
export function optionFrom<Flags extends string, Value = undefined, Default = undefined>(
  spec: OptionSpec & {
    readonly flags: Flags;
    readonly parse?: (text: string) => Value;
    readonly default?: Default;
  },
): Option<Flags, undefined, Default, Value> {
  const { flags, description, parse, choices, conflicts = [], implies, field } = spec;
  const declared = option(flags, description, spec).conflicts([...conflicts]);
  if (choices) declared.choices(choices);
  if (parse) declared.argParser((text) => parse(text));
  if (implies) declared.implies(implies);
  if (field) declared.attributeName = () => field;
  return declared.default(spec.default, spec.defaultDescription) as Option<
    Flags,
    undefined,
    Default,
    Value
  >;
}

/** Declares an argument that may be a path. */
export function pathArgument<Name extends string>(
  name: Name,
  description: string,
  path: PathKind = 'input',
): Argument<Name> {
  return withTraits(new Argument(name, description), { path });
}

/** Gives a shared option the traits that it has only in one command. */
export function withTraits<T extends object>(declared: T, traits: Partial<OptionTraits>): T {
  TRAITS.set(declared, { ...traitsOf(declared), ...traits });
  return declared;
}

export function traitsOf(declared: object): Partial<OptionTraits> {
  return TRAITS.get(declared) ?? {};
}

/** A path on a command line. `name` is its option's flag, or the name of its argument. */
export interface GivenPath {
  readonly name: string;
  readonly kind: PathKind;
  readonly value: string;
}

/** The paths that a parsed command was given, without `-` for a standard stream. */
export function pathsOf(command: CommandUnknownOpts): readonly GivenPath[] {
  const given = [
    ...command.registeredArguments.map(
      (it, i) => [it, it.name(), command.processedArgs[i]] as const,
    ),
    ...command.options.map(
      (it) => [it, it.long!, command.getOptionValue(it.attributeName())] as const,
    ),
  ];
  return given.flatMap(([declared, name, values]) => {
    const kind = traitsOf(declared).path;
    return [values]
      .flat()
      .flatMap((value) =>
        kind && typeof value === 'string' && value !== '-' ? { name, kind, value } : [],
      );
  });
}
