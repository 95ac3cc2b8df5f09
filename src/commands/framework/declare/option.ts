import {
  Argument,
  type Command,
  type CommandUnknownOpts,
  Option,
  type OptionValues,
} from '@commander-js/extra-typings';
import { withCompletions } from '../../options/completions.js';
import type { OptionSpec, OptionTable, ParsedOptions } from './option-spec.js';
import type { OptionTraits, PathKind } from './option-traits.js';

const TRAITS = new WeakMap<object, Partial<OptionTraits>>();

/** Adds the options in a table to a command. */
export function withTable<
  A extends unknown[],
  O extends OptionValues,
  G extends OptionValues,
  const Table extends OptionTable,
>(command: Command<A, O, G>, table: Table): Command<A, O & ParsedOptions<Table>, G> {
  for (const spec of Object.values(table)) command.addOption(optionFrom(spec));
  return command as Command<A, O & ParsedOptions<Table>, G>;
}

/** Commander's form of a specification. */
function optionFrom(spec: OptionSpec): Option {
  const { flags, description, choices, completions, conflicts = [], implies, field } = spec;
  const declared = new Option(flags, description).conflicts([...conflicts]);
  declared.makeOptionMandatory(spec.isRequired ?? false).hideHelp(spec.isHidden ?? false);
  declared.default(spec.default, spec.defaultDescription);
  TRAITS.set(declared, spec);

  if (choices) declared.choices(choices);
  if (completions) withCompletions(declared, completions);
  if (implies) declared.implies(implies);
  if (field) declared.attributeName = () => field;

  const { parse, multiple } = spec;
  if (multiple === 'repeated') {
    declared.argParser((text, earlier: unknown[] = []) => [...earlier, parse?.(text) ?? text]);
  } else if (parse) {
    declared.argParser((text) => parse(text));
  }
  return declared as Option;
}

/** Declares an argument that may be a path. */
export function pathArgument<Name extends string>(
  name: Name,
  description: string,
  path: PathKind = 'input',
): Argument<Name> {
  const declared = new Argument(name, description);
  TRAITS.set(declared, { path });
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
