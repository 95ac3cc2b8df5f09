import type { CommandUnknownOpts, Option } from '@commander-js/extra-typings';
import { traitsOf } from '../../commands/framework/declare/option.js';
import { groupBy } from '../../support/collections/groups.js';
import { visible } from '../../support/text/escape.js';
import { list } from '../../support/text/list.js';
import { shellWord, type UserShell } from '../../support/text/shell.js';
import { jsonSpellingRemark } from './usage/json-spellings.js';

/** One place in a command line that gives an option a value. */
export interface OptionOccurrence {
  readonly command: string;
  readonly option: Option;
  readonly text: string;
  readonly parsed: unknown;
}

/**
 * Commander keeps only the last value of most options. This returns a list to which each of their
 * values is added while the commands parse a command line.
 */
export function watchOptions(commands: readonly CommandUnknownOpts[]): readonly OptionOccurrence[] {
  const occurrences: OptionOccurrence[] = [];
  for (const command of commands) {
    // A hidden alias such as `--n` sends the same event as its original.
    const originals = command.options.filter(
      (option, index, all) => all.findIndex((other) => other.name() === option.name()) === index,
    );
    for (const option of originals.filter(keepsLastValue)) {
      command.on(`option:${option.name()}`, (text: string) => {
        const parsed = command.getOptionValue(option.attributeName());
        occurrences.push({ command: command.name(), option, text, parsed });
      });
    }
  }
  return occurrences;
}

function keepsLastValue(option: Option): boolean {
  return option.required && !option.variadic && traitsOf(option).multiple !== 'repeated';
}

/** Returns a note for each option of which a value was dropped in favour of a different one. */
export function repeatedOptionNotes(
  occurrences: readonly OptionOccurrence[],
  shell: UserShell | undefined,
): readonly string[] {
  const groups = groupBy(occurrences, ({ option }) => option);
  return [...groups.values()].flatMap((group) => noteOn(group, shell) ?? []);
}

function noteOn(group: readonly OptionOccurrence[], shell?: UserShell): string | undefined {
  const last = group.at(-1);
  const dropped = group.filter(
    ({ text, parsed }) => text !== last?.text && parsed !== last?.parsed,
  );
  if (last === undefined || dropped.length === 0) {
    return undefined;
  }

  const { command, option } = last;
  const flag = option.short ?? option.long;
  const shown = (text: string): string => visible(shellWord(text, shell));
  const ignored = [...new Set(dropped.map(({ text }) => shown(text)))];
  const texts = group.map(({ text }) => text);
  const remedy =
    traitsOf(option).multiple === 'commas'
      ? `; to give a list, write ${flag} ${shown(texts.join())}`
      : jsonSpellingRemark(command, option.long, texts);
  return (
    `note: ${flag} is given more than once, so ${list(ignored)} ` +
    `${ignored.length === 1 ? 'is' : 'are'} ignored and only ${shown(last.text)} counts${remedy}\n`
  );
}
