import type { CommandUnknownOpts } from '@commander-js/extra-typings';

/** What a form needs to know about a command's option. */
export interface DeclaredOption {
  readonly long: string;
  readonly short: string | undefined;
  readonly description: string;
  readonly isSwitch: boolean;
  readonly isMandatory: boolean;
  readonly choices: readonly string[] | undefined;
  readonly default: string | undefined;
}

/** The options that get a form field, by the name of their command. */
export type DeclaredOptions = Readonly<Record<string, readonly DeclaredOption[]>>;

/** How each command's options are written, as in `-n, --processes <count>`. */
export type OptionFlags = Readonly<Record<string, readonly string[]>>;

export function optionFlags(program: CommandUnknownOpts): OptionFlags {
  const entries = program.commands.map((it) => [it.name(), it.options.map(({ flags }) => flags)]);
  return Object.fromEntries(entries);
}

/** The options that get a form field in every command that has them, with their labels. */
export const FIELD_LABELS: Readonly<Record<string, string>> = {
  '--processes': 'Processes n',
  '--faulty': 'Faulty f',
  '--rounds': 'Rounds',
  '--failures': 'Failures',
  '--problem': 'Problem',
  '--validity': 'Validity',
  '--signatures': 'Signatures',
  '--uniform': 'Uniform agreement',
  '--early': 'Decide early',
};

/** Reads the fields from the commands' declarations. The build stores them in the page. */
export function declaredOptions(program: CommandUnknownOpts): DeclaredOptions {
  const optionsOf = ({ options }: CommandUnknownOpts): readonly DeclaredOption[] =>
    Object.keys(FIELD_LABELS).flatMap((long) =>
      options
        .filter((it) => it.long === long)
        .map((it) => ({
          long,
          short: it.short,
          description: it.description,
          isSwitch: it.isBoolean(),
          isMandatory: it.mandatory,
          choices: it.argChoices,
          // Commands leave --failures undefined, to tell whether the user chose the default.
          default: long === '--failures' ? 'crash' : (it.defaultValue as string | undefined),
        })),
    );
  return Object.fromEntries(program.commands.map((it) => [it.name(), optionsOf(it)]));
}
