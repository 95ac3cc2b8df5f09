import {
  InvalidValue,
  type OptionTable,
  type ParsedOptions,
} from '../../../commands/framework/declare/option-spec.js';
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

/** Options for reading a vector-clock log. */
export type LogFileOptions = ParsedOptions<typeof LOG_OPTIONS>;

const LOG_OPTION = { group: 'log', ...ONLY_FOR_FILES } as const;

export const LOG_OPTIONS = {
  log: {
    flags: '--log',
    description: 'read the file as a vector-clock log (ShiViz, GoVector and others)',
    ...LOG_OPTION,
    common: ['line', 'cut', 'zigzag'],
  },
  parser: {
    flags: '--parser <regex>',
    description:
      "pattern for a log event, with the groups event, host and clock (default: the log's first " +
      'line, or the best-matching known layout)',
    ...LOG_OPTION,
    parse: eventExpression,
  },
  separator: {
    flags: '--separator <regex>',
    description:
      'pattern for the line between two executions in a log; the group trace names the next one',
    ...LOG_OPTION,
    parse: regularExpression,
  },
  execution: {
    flags: '--execution <name>',
    description: 'execution to read from the log, by name or number (from 1)',
    ...LOG_OPTION,
  },
  checkpointEvent: {
    flags: '--checkpoint-event <regex>',
    description: 'pattern for checkpoint events (default: plain texts like "checkpoint saved")',
    ...LOG_OPTION,
    parse: regularExpression,
  },
  crashEvent: {
    flags: '--crash-event <regex>',
    description: 'pattern for crash events in a log (default: none)',
    ...LOG_OPTION,
    parse: regularExpression,
  },
  sendFirst: {
    flags: '--send-first',
    description:
      'if a log event both sends and checkpoints, put the send first (default: checkpoint first)',
    ...LOG_OPTION,
  },
  incomplete: {
    flags: '--incomplete',
    description:
      'allow missing log events; messages from hosts with no events are treated as external',
    ...LOG_OPTION,
  },
} as const satisfies OptionTable;

/** How to read a log, or undefined if no option marks the file as a log. */
export function logOptions(options: LogFileOptions): LogOptions | undefined {
  const isLog = Object.keys(LOG_OPTIONS).some((name) => Reflect.get(options, name) !== undefined);
  if (!isLog) return undefined;
  return {
    ...options,
    checkpoint: options.checkpointEvent,
    crash: options.crashEvent,
    isSendFirst: options.sendFirst,
    isIncomplete: options.incomplete,
  };
}
