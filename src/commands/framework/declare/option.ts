import { Argument, type CommandUnknownOpts, Option } from '@commander-js/extra-typings';
import type { Answer } from '../../../report/answer.js';
import type { CommandSubject } from './subjects.js';

/** The headings of a command's help, in order. */
export const GROUPS = {
  model: 'Model options:',
  problem: 'Problem options:',
  byzantine: 'Byzantine options:',
  cluster: 'Cluster options:',
  chain: 'Chain options:',
  requirements: 'Requirements:',
  exercise: 'Exercise options:',
  class: 'Class options:',
  page: 'Page options:',
  algorithm: 'Algorithm options:',
  recovery: 'Recovery options:',
  search: 'Search options:',
  simulation: 'Simulation options:',
  debugging: 'Debugging options:',
  long: 'Long chains:',
  log: 'Log options:',
  input: 'Input options:',
  diagram: 'Diagram options:',
  output: 'Output options:',
  other: 'Other options:',
} as const;

/** A file or folder that is read or written, or a module or shell command that is run. */
export type PathKind = 'input' | 'output' | 'code';

/** What help, usage errors and scenarios need to know about an option. */
export interface OptionTraits {
  readonly group: keyof typeof GROUPS;
  /** Whether `-h` lists it: in every command that has it, or in the named ones. */
  readonly common?: true | readonly string[];
  readonly path?: PathKind;
  /** The subjects for which giving it is an error. */
  readonly notFor?: readonly CommandSubject[];
  /** The subjects for which it only causes a note, because a release ignored it there. */
  readonly ignoredFor?: readonly CommandSubject[];
  /** Giving it without one of these options is an error. */
  readonly requires?: readonly string[];
  /** For a diagram option, the formats in which it has an effect, unless that is all of them. */
  readonly formats?: readonly string[];
  /** Completes the note "… has no effect", or returns undefined if it has had one. */
  readonly whyIgnored?: (use: OptionUse) => string | undefined;
}

/** A command that has run, with its main answer. */
export interface OptionUse {
  readonly command: string;
  readonly options: Readonly<Record<string, unknown>>;
  readonly answer: Answer;
  readonly form: { readonly format?: string | undefined; readonly reporter?: string | undefined };
}

const TRAITS = new WeakMap<object, Partial<OptionTraits>>();

/** Declares an option. */
export function option<Flags extends string>(
  flags: Flags,
  description: string,
  traits: OptionTraits,
): Option<Flags> {
  return withTraits(new Option(flags, description), traits);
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
