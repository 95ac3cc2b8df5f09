import type { Command } from '@commander-js/extra-typings';
import { readRun } from '../../events/format/read.js';
import type { ParserSuggestion } from '../../events/format/result.js';
import type { NamedRun } from '../../events/named-run.js';
import type { Code } from '../../input/codes.js';
import type { Diagnostic } from '../../input/diagnostic.js';
import { visible } from '../../text/escape.js';
import { quote } from '../../text/json.js';
import { shellWord } from '../../text/shell.js';
import { CommandError } from '../framework/command-error.js';
import type { Context } from '../framework/context.js';
import { type InputFile, openFor } from '../framework/input.js';
import { pathArgument } from '../framework/option.js';
import { type LogFileOptions, logOptions, withLogOptions } from '../options/log.js';

/** A subcommand that takes a run from a file, which may be a log with vector clocks. */
export function runFileCommand(recover: Command, name: string, isDefault = false) {
  return withLogOptions(
    recover
      .command(name, { isDefault })
      .addArgument(
        pathArgument('<file>', 'a run as text ("p0: [] a! b? x") or JSON; - for standard input'),
      ),
  );
}

/** Reads a run from a file; `-` is standard input. Throws CommandError. */
export async function readRunFile(
  context: Context,
  path: string,
  source: LogFileOptions,
): Promise<NamedRun> {
  const command = logOptions(source) ? 'recover --log' : 'recover';
  return readNamedRun(context, await openFor(context, path, command), source);
}

/** Reads a run, and notes on standard error how it was interpreted. Throws CommandError. */
export async function readNamedRun(
  context: Context,
  { name, input }: InputFile,
  source: LogFileOptions,
): Promise<NamedRun> {
  const result = await readRun(input, logOptions(source));
  const mayBeLog = input.format === undefined && logOptions(source) === undefined;
  if (result.kind === 'invalid') {
    const fault = withOptionHint(result.diagnostic, mayBeLog, source);
    throw new CommandError(withParserHint(fault, result.suggestion, context), name);
  }
  for (const note of result.notes) await context.note(`${visible(`${name}: ${note}`)}\n`);
  return result;
}

/** The options that may help with each log error, and how. */
const HELP: Partial<Record<Code, Partial<Record<keyof LogFileOptions, string>>>> = {
  'log.layout': { parser: 'describe the event format with --parser' },
  'log.no-event': { parser: 'describe the event format with --parser' },
  'log.execution': {
    execution: 'select one with --execution',
    separator: 'set the dividing line with --separator',
  },
  'log.clock-gap': {
    incomplete: 'use --incomplete if events are missing',
    separator: 'use --separator if the log has several executions',
  },
  'log.unknown-event': { incomplete: 'use --incomplete if events are missing' },
};

/** Adds an event pattern to a hint. It replaces the general advice to write one. */
function withParserHint(
  fault: Diagnostic,
  suggestion: ParserSuggestion | undefined,
  { shell }: Context,
): Diagnostic {
  if (suggestion === undefined) return fault;
  const parser = `--parser ${shellWord(suggestion.pattern, shell)}`;
  const advice = `if the first event's host is ${quote(suggestion.host)}, use ${parser}`;
  const isReplaced = fault.hint === undefined || HELP[fault.code]?.parser !== undefined;
  return { ...fault, hint: isReplaced ? advice : `${fault.hint}; ${advice}` };
}

function withOptionHint(fault: Diagnostic, mayBeLog: boolean, given: LogFileOptions): Diagnostic {
  if (mayBeLog && fault.hint !== undefined && fault.code !== 'format.encoding')
    return { ...fault, hint: `${fault.hint}; use --log for a vector-clock log` };
  const help = Object.entries(HELP[fault.code] ?? {})
    .filter(([name]) => given[name as keyof LogFileOptions] === undefined)
    .map(([, advice]) => advice);
  return help.length === 0 ? fault : { ...fault, hint: help.join(', or ') };
}
