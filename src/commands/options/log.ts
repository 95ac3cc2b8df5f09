import {
  type Command,
  InvalidArgumentError,
  Option,
  type OptionValues,
} from '@commander-js/extra-typings';
import type { LogOptions } from '../../events/format/log/read-log.js';

/** Parses an option that is a regular expression. */
function regularExpression(text: string): RegExp {
  try {
    return new RegExp(text);
  } catch (error) {
    throw new InvalidArgumentError(error instanceof Error ? `${error.message}.` : String(error));
  }
}

/** Parses the expression that matches an event of a log. It must have the groups of its parts. */
function eventExpression(text: string): RegExp {
  const missing = ['event', 'host', 'clock'].filter((group) => !text.includes(`(?<${group}>`));
  if (missing.length > 0)
    throw new InvalidArgumentError(
      `It lacks the group ${missing.map((group) => `(?<${group}>…)`).join(' and ')}.`,
    );
  return regularExpression(text);
}

/**
 * The options that say that a file is a log with vector clocks, and how to read it. Commander takes
 * no interface here.
 */
export type LogFileOptions = {
  readonly log?: boolean | undefined;
  readonly parser?: RegExp | undefined;
  readonly separator?: RegExp | undefined;
  readonly execution?: string | undefined;
  readonly checkpointEvent?: RegExp | undefined;
  readonly crashEvent?: RegExp | undefined;
  readonly sendFirst?: boolean | undefined;
  readonly incomplete?: boolean | undefined;
};

const OPTIONS: readonly Option[] = [
  new Option('--log', 'the file is a log with vector clocks, as ShiViz and GoVector write it'),
  new Option(
    '--parser <regex>',
    'of a log: how an event is written, with the groups event, host and clock (default: the ' +
      'expression in its first line, or the known layout that fits best)',
  ).argParser(eventExpression),
  new Option(
    '--separator <regex>',
    'of a log: the line between two executions; its group trace is the name of the next one',
  ).argParser(regularExpression),
  new Option('--execution <name>', 'of a log: which execution, by its name or number (from 1)'),
  new Option(
    '--checkpoint-event <regex>',
    'of a log: which events are checkpoints (default: those with the word "checkpoint")',
  ).argParser(regularExpression),
  new Option(
    '--crash-event <regex>',
    'of a log: which events are crashes (default: none)',
  ).argParser(regularExpression),
  new Option(
    '--send-first',
    'of a log: an event that is a checkpoint and sends a message sends it first (default: the ' +
      'checkpoint comes first)',
  ),
  new Option(
    '--incomplete',
    'the log lacks events; messages of hosts without any event come from outside',
  ),
];

/** The types are written down: to infer them option by option takes the compiler minutes. */
export function withLogOptions<A extends unknown[], O extends OptionValues, G extends OptionValues>(
  command: Command<A, O, G>,
): Command<A, O & LogFileOptions, G> {
  for (const option of OPTIONS) (command as unknown as Command).addOption(option);
  return command as unknown as Command<A, O & LogFileOptions, G>;
}

/** The first of these options that is given, as in `--log`. */
export function logOptionIn(options: LogFileOptions): string | undefined {
  const given: OptionValues = { ...options };
  return OPTIONS.find((option) => given[option.attributeName()] !== undefined)?.long;
}

/** How to read a log; undefined if no option says that the file is one. */
export function logOptions(options: LogFileOptions): LogOptions | undefined {
  if (logOptionIn(options) === undefined) return undefined;
  return {
    ...options,
    checkpoint: options.checkpointEvent,
    crash: options.crashEvent,
    isSendFirst: options.sendFirst,
    isIncomplete: options.incomplete,
  };
}
