import type { Argument, CommandUnknownOpts, Option } from '@commander-js/extra-typings';
import type { Files } from '../../../../commands/framework/host/files.js';
import { completionsFor } from '../../../../commands/options/completions.js';
import { resolveCommand } from '../../../../support/input/command-aliases.js';

/** A possible completion of the word at the cursor. */
export interface Suggestion {
  readonly word: string;
  readonly description: string;
}

/** The parser's state after the words before the cursor. */
interface ParserState {
  readonly command: CommandUnknownOpts;
  /** The number of arguments that the command has received so far. */
  readonly given: number;
  /** The option whose value comes next. */
  readonly option?: Option | undefined;
}

/** The completions for the last word, in the order in which the help lists them. */
export async function suggestions(
  program: CommandUnknownOpts,
  words: readonly string[],
  files: Files,
): Promise<readonly Suggestion[]> {
  const [typed, current] = splitLastWord(words);
  const before = resolveCommand(typed);
  const isHelp = before[0] === 'help';
  const place = (isHelp ? before.slice(1) : before).reduce(nextState, {
    command: program,
    given: 0,
  });
  const possible = isHelp ? commandsAt(place) : await candidatesAt(place, current, files);
  return possible.filter(({ word }) => word.startsWith(current));
}

/** Bash splits at equals signs, so `--format=s` arrives as `--format`, `=` and `s`. */
function splitLastWord(words: readonly string[]): readonly [readonly string[], string] {
  const [current = '', ...before] = words.toReversed();
  return [before.filter((word) => word !== '=').toReversed(), current === '=' ? '' : current];
}

function nextState({ command, given, option }: ParserState, word: string): ParserState {
  if (option !== undefined) return { command, given };
  if (word.startsWith('-') && word !== '-')
    return { command, given, option: optionTakingValue(command, word) };
  const subcommand = given === 0 && command.commands.find((it) => it.name() === word);
  return subcommand ? { command: subcommand, given: 0 } : { command, given: given + 1 };
}

function optionTakingValue(command: CommandUnknownOpts, word: string): Option | undefined {
  return command.options.find(
    (it) => (it.long === word || it.short === word) && (it.required || it.optional),
  );
}

async function candidatesAt(
  place: ParserState,
  current: string,
  files: Files,
): Promise<readonly Suggestion[]> {
  const { command, given, option } = place;
  if (option !== undefined) return valuesOf(option, files);
  const [, name = '', start] = /^(--[^=]+)(=)/.exec(current) ?? [];
  const named = start && optionTakingValue(command, name);
  if (named) {
    const values = await valuesOf(named, files);
    return values.map((it) => ({ ...it, word: `${name}=${it.word}` }));
  }
  if (current.startsWith('-')) return optionsOf(command);
  const argument = command.registeredArguments[given] ?? command.registeredArguments.at(-1);
  const isOpen = argument !== undefined && (argument.variadic || given === 0);
  return [...commandsAt(place), ...(isOpen ? await valuesOf(argument, files) : [])];
}

function commandsAt({ command, given }: ParserState): readonly Suggestion[] {
  if (given > 0) return [];
  const commands = command.createHelp().visibleCommands(command);
  return commands.map((it) => ({ word: it.name(), description: it.summary() || it.description() }));
}

function optionsOf(command: CommandUnknownOpts): readonly Suggestion[] {
  const options = command.createHelp().visibleOptions(command);
  return options.flatMap(({ long, description }) =>
    long === undefined || long === null ? [] : [{ word: long, description }],
  );
}

async function valuesOf(it: Argument | Option, files: Files): Promise<readonly Suggestion[]> {
  const words = await completionsFor(it, files);
  return words.map((word) => ({ word, description: '' }));
}
