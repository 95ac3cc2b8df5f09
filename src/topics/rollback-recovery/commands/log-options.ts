import type { Command, Option, OptionValues } from '@commander-js/extra-typings';
import { option } from '../../../commands/framework/declare/option.js';
import { InvalidValue } from '../../../commands/framework/declare/option-spec.js';
import { ONLY_FOR_FILES } from '../../../commands/framework/declare/subjects.js';
import type { LogOptions } from '../format/log/read-log.js';

/** Parses an option that is a regular expression. */
function regularExpression(text: string): RegExp {
  try {
    return new RegExp(text);
  } catch (error) {
    throw new InvalidValue(error instanceof Error ? `${error.message}.` : String(error));
  }
}

/** Parses the pattern for a log event, which must have all three named groups. */
function eventExpression(text: string): RegExp {
  const missing = ['event', 'host', 'clock'].filter((group) => !text.includes(`(?<${group}>`));
  if (missing.length > 0)
    throw new InvalidValue(
      `It must contain the group ${missing.map((group) => `(?<${group}>…)`).join(' and ')}.`,
    );
  return regularExpression(text);
}

/** Options for reading a vector-clock log. Commander does not accept an interface here. */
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
  option('--log', 'read the file as a vector-clock log (ShiViz, GoVector and others)', {
    group: 'log',
    common: ['line', 'cut', 'zigzag'],
    ...ONLY_FOR_FILES,
  }),
  option(
    '--parser <regex>',
    "pattern for a log event, with the groups event, host and clock (default: the log's first " +
      'line, or the best-matching known layout)',
    { group: 'log', ...ONLY_FOR_FILES },
  ).argParser(eventExpression),
  option(
    '--separator <regex>',
    'pattern for the line between two executions in a log; the group trace names the next one',
    { group: 'log', ...ONLY_FOR_FILES },
  ).argParser(regularExpression),
  option('--execution <name>', 'execution to read from the log, by name or number (from 1)', {
    group: 'log',
    ...ONLY_FOR_FILES,
  }),
  option(
    '--checkpoint-event <regex>',
    'pattern for checkpoint events in a log (default: the word "checkpoint")',
    { group: 'log', ...ONLY_FOR_FILES },
  ).argParser(regularExpression),
  option('--crash-event <regex>', 'pattern for crash events in a log (default: none)', {
    group: 'log',
    ...ONLY_FOR_FILES,
  }).argParser(regularExpression),
  option(
    '--send-first',
    'if a log event both sends and checkpoints, put the send first (default: checkpoint first)',
    { group: 'log', ...ONLY_FOR_FILES },
  ),
  option(
    '--incomplete',
    'allow missing log events; messages from hosts with no events are treated as external',
    { group: 'log', ...ONLY_FOR_FILES },
  ),
];

/** The types are explicit because inferring them option by option takes the compiler minutes. */
export function withLogOptions<A extends unknown[], O extends OptionValues, G extends OptionValues>(
  command: Command<A, O, G>,
): Command<A, O & LogFileOptions, G> {
  for (const it of OPTIONS) (command as unknown as Command).addOption(it);
  return command as unknown as Command<A, O & LogFileOptions, G>;
}

/** The flag of the first log option that is given, such as `--log`. */
function logOptionIn(options: LogFileOptions): string | undefined {
  const given: OptionValues = { ...options };
  return OPTIONS.find((option) => given[option.attributeName()] !== undefined)?.long;
}

/** How to read a log, or undefined if no option marks the file as a log. */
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
