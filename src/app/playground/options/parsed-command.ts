import { optionNamed } from '../../../support/input/command-aliases.js';
import type { OptionFlags } from './declared.js';

type Words = readonly string[];

/** A command, taken apart as its parser does. */
export interface ParsedCommand {
  readonly name: string;
  readonly operands: Words;
  readonly options: readonly ParsedOption[];
}

interface ParsedOption {
  /** As the command declares it. For an unknown option, the word itself. */
  readonly flags: string;
  /** Its last name, such as `--processes`. */
  readonly long: string;
  /** The name that was typed. */
  readonly typed: string;
  readonly value: string | undefined;
}

export function parseCommand([name = '', ...words]: Words, declared: OptionFlags): ParsedCommand {
  const operands: string[] = [];
  const options: ParsedOption[] = [];
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    if (word === '--' || word === '-' || !word.startsWith('-')) {
      operands.push(...(word === '--' ? words.splice(0) : [word]));
      continue;
    }

    // A value may be attached, as in `-n3` and `--processes=3`.
    const [, typed = word, attached] = /^(--[^=]+|-.)=?(.+)?$/s.exec(word) ?? [];
    const flags = flagsOf(declared, name).find((it) => namesIn(it).includes(optionNamed(typed)));
    const value = attached ?? (flags?.includes('<') ? words.shift() : undefined);
    options.push({
      flags: flags ?? word,
      long: namesIn(flags ?? word).at(-1) ?? word,
      typed,
      value,
    });
  }
  return { name, operands, options };
}

export function wordsOf({ name, operands, options }: ParsedCommand): Words {
  const optionWords = options.flatMap(({ typed, value }) => [typed, value ?? []].flat());
  const needsEnd = operands.some((it) => it !== '-' && it.startsWith('-'));
  return needsEnd ? [name, ...optionWords, '--', ...operands] : [name, ...operands, ...optionWords];
}

/** Another command for the same subject. It keeps the options that mean the same for both. */
export function asCommand(
  name: string,
  given: ParsedCommand,
  declared: OptionFlags,
): ParsedCommand {
  const options = given.options.filter(({ flags }) => flagsOf(declared, name).includes(flags));
  return { ...given, name, options };
}

export function without(command: ParsedCommand, longNames: Words): ParsedCommand {
  return { ...command, options: command.options.filter(({ long }) => !longNames.includes(long)) };
}

export function optionOf({ options }: ParsedCommand, long: string): ParsedOption | undefined {
  return options.findLast((option) => option.long === long);
}

function flagsOf(declared: OptionFlags, name: string): Words {
  return (Object.hasOwn(declared, name) && declared[name]) || [];
}

function namesIn(flags: string): Words {
  return flags.split(/,? /).filter((part) => part.startsWith('-'));
}
