import type { CommandUnknownOpts, Option } from '@commander-js/extra-typings';
import { type CommandError, usageError } from '../../commands/framework/command-error.js';
import { traitsOf } from '../../commands/framework/declare/option.js';
import type { Context } from '../../commands/framework/host/context.js';
import { shellWord } from '../../support/text/shell.js';
import { jsonSpellingRemark } from './usage/json-spellings.js';

/*
 * Commander keeps only the last value of an option, and takes any word for a value. Either would
 * silently change what a command line asks for.
 */

type CommandLine = Pick<Context, 'argv' | 'shell'>;

/** Makes a command collect the values of a set, and throw a usage error for a doubtful value. */
export function guardOptionValues(command: CommandUnknownOpts, line: CommandLine): void {
  // A hidden alias such as `--n` sends the same event as its original.
  const originals = command.options.filter(
    (option, index, all) => all.findIndex((other) => other.name() === option.name()) === index,
  );

  for (const option of originals.filter(({ required }) => required)) {
    const event = `option:${option.name()}`;
    // A command is an EventEmitter, although its type has only `on`.
    (command as unknown as NodeJS.EventEmitter).prependListener(event, (text: string) =>
      assertNotOption(command, option, text, line),
    );

    const { multiple } = traitsOf(option);
    if (multiple === 'set') {
      command.on(event, collector(command, option));
    } else if (multiple !== 'repeated' && !option.variadic) {
      command.on(event, singleValueCheck(command, option, line));
    }
  }
}

/**
 * An empty shell variable leaves an option without its value, so it takes the next option instead.
 * @throws CommandError
 */
function assertNotOption(
  command: CommandUnknownOpts,
  option: Option,
  text: string,
  { argv }: CommandLine,
): void {
  // `-n3` and `--title=x` are options too.
  const name = text.replace(/(?<=^-\w)\d+$|=.*/s, '');
  const isOption = ['-h', '--help', ...command.options.flatMap(flagsOf)].includes(name);
  const flag = argv.find((word, i) => argv[i + 1] === text && flagsOf(option).includes(word));
  if (isOption && flag !== undefined) {
    throw usageError(
      `${flag} needs a value, but the option ${name} follows it`,
      `check for an empty variable; if that is the value, write ${option.long}=${text}`,
    );
  }
}

function flagsOf({ short, long }: Option): readonly string[] {
  return [short, long].filter((flag) => flag !== undefined);
}

/** Returns a listener that gives an option all its values so far, as if they were one list. */
function collector(command: CommandUnknownOpts, option: Option): (text: string) => void {
  const texts = new Set<string>();
  return (text) => {
    const listed = [...texts.add(text)].join();
    const value = option.parseArg ? option.parseArg(listed, undefined) : listed;
    command.setOptionValueWithSource(option.attributeName(), value, 'cli');
  };
}

/** Returns a listener that throws CommandError if an option gets a second, different value. */
function singleValueCheck(
  command: CommandUnknownOpts,
  option: Option,
  line: CommandLine,
): (text: string) => void {
  let first: { readonly text: string; readonly parsed: unknown } | undefined;
  return (text) => {
    const parsed = command.getOptionValue(option.attributeName());
    first ??= { text, parsed };
    if (text !== first.text && parsed !== first.parsed) {
      throw twoValuesError(command, option, [first.text, text], line);
    }
  };
}

function twoValuesError(
  command: CommandUnknownOpts,
  option: Option,
  texts: readonly [string, string],
  { shell }: CommandLine,
): CommandError {
  const flag = option.short ?? option.long;
  const [earlier, later] = texts.map((text) => shellWord(text, shell));
  const remark =
    traitsOf(option).multiple === 'list'
      ? `, or write the list as ${flag} ${shellWord(texts.join(), shell)}`
      : jsonSpellingRemark(command.name(), option.long, texts);
  return usageError(
    `${flag} is given two different values, ${earlier} and ${later}`,
    `to keep ${later}, remove ${flag} ${earlier}${remark}`,
  );
}
