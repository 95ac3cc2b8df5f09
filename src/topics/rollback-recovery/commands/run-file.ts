import type { Command } from '@commander-js/extra-typings';
import { CommandError, usageError } from '../../../commands/framework/command-error.js';
import type { HelpExample } from '../../../commands/framework/declare/examples.js';
import { pathArgument, withTable } from '../../../commands/framework/declare/option.js';
import type { Context } from '../../../commands/framework/host/context.js';
import { exists } from '../../../commands/framework/host/files.js';
import { type InputFile, openFor } from '../../../commands/framework/input/input.js';
import { assertNoOutputAmong, JoinedLogs } from '../../../commands/framework/input/joined-input.js';
import { isBlank } from '../../../support/input/bytes.js';
import type { Diagnostic } from '../../../support/input/diagnostic.js';
import { visible } from '../../../support/text/escape.js';
import { quote } from '../../../support/text/json.js';
import { shellWord } from '../../../support/text/shell.js';
import type { RecoveryCode } from '../codes.js';
import { DECREASE_HINT } from '../format/log/entries.js';
import { readRun } from '../format/read.js';
import type { ParserAdvice, ReadRun } from '../format/result.js';
import { LOG_OPTIONS, type LogFileOptions, logOptions } from './log-options.js';

/** A subcommand that takes a run from a file, which may be a log with vector clocks. */
export function runFileCommand(recover: Command, name: string) {
  return withTable(
    recover.command(name).addArgument(pathArgument('<file>', RUN_FILE)),
    LOG_OPTIONS,
  );
}

export const RUN_FILE =
  'a run as text ("p0: [] a! b? x") or JSON, or with --log one log for each host; - for ' +
  'standard input';

export const SAMPLE_RUN: HelpExample = [
  'Create a sample run',
  'recover simulate --policy uncoordinated --messages 200 --format run -o demo.run',
];

/** Separates further logs from the checkpoints that follow them on a command line. */
export async function logsAndCheckpoints(
  { files }: Context,
  [path, ...words]: readonly [string, ...string[]],
  source: LogFileOptions,
): Promise<readonly [paths: readonly string[], checkpoints: readonly string[]]> {
  // `bank.1` is a checkpoint even if such a file exists, but `log.1` after `log.0` is a log.
  const stemOf = (word: string): string | undefined => /^([^./]+)\.\d+$/.exec(word)?.[1];
  const mayBeLog = (word: string): boolean =>
    word !== path && [undefined, stemOf(path)].includes(stemOf(word));
  const isLog = async (word: string): Promise<boolean> =>
    logOptions(source) !== undefined && mayBeLog(word) && exists(files, word);
  let count = 0;
  while (count + 1 < words.length && (await isLog(words[count]!))) count++;
  return [[path, ...words.slice(0, count)], words.slice(count)];
}

/** A run, and what a verdict calls its files. */
export interface SourcedRun extends ReadRun {
  readonly source: string;
}

/** Reads a run from a file or from several logs; `-` is standard input. Throws CommandError. */
export async function readRunFiles(
  context: Context,
  paths: readonly string[],
  source: LogFileOptions,
): Promise<SourcedRun> {
  await assertNoOutputAmong(paths, context);
  const isLog = logOptions(source) !== undefined;
  if (paths.length > 1 && !isLog)
    throw usageError('a run is one file', 'add --log if these are the logs of its hosts');
  const files: InputFile[] = [];
  for (const path of paths)
    files.push(await openFor(context, path, isLog ? 'recover --log' : 'recover'));
  return readNamedRun(context, files, source);
}

/** Reads a run, and notes on standard error how it was interpreted. Throws CommandError. */
export async function readNamedRun(
  context: Context,
  files: readonly InputFile[],
  source: LogFileOptions,
): Promise<SourcedRun> {
  const logs = new JoinedLogs(files);
  for (const { name, input } of logs.isSeveral ? files : [])
    if (!input.fault && isBlank(input.head))
      await context.note(`${visible(name)}: note: this log is empty\n`);
  const { name, input } = await logs.open(context);
  const options = logOptions(source);
  const result = await readRun(input, options && { ...options, fileStarts: logs.fileStarts });
  const mayBeLog = input.format === undefined && options === undefined;
  if (result.kind === 'invalid') {
    const fault = withOptionHint(result.diagnostic, mayBeLog, source);
    throw new CommandError(...logs.located(withParserHint(fault, result, context), name));
  }
  for (const note of result.notes)
    await context.note(`${visible(`${name}: ${logs.withFiles(note)}`)}\n`);
  const { placeOf } = result;
  return { ...result, source: name, ...(placeOf && { placeOf: (it) => logs.place(placeOf(it)) }) };
}

type OptionHelp = Partial<Record<keyof LogFileOptions, string>>;

/** The options that may help with each log error, and how. */
const HELP: Readonly<Record<string, OptionHelp>> = {
  'log.layout': { parser: 'describe the event format with --parser' },
  'log.no-event': { parser: 'describe the event format with --parser' },
  'log.checkpoint': {
    checkpointEvent: 'use --checkpoint-event with a pattern that matches only saved checkpoints',
  },
  'log.execution': {
    execution: 'select one with --execution',
    separator: 'set the dividing line with --separator',
  },
  'log.clock-gap': {
    incomplete: 'use --incomplete if events are missing',
    separator: 'use --separator if the log has several executions',
  },
  'log.unknown-event': { incomplete: 'use --incomplete if events are missing' },
} satisfies Partial<Record<RecoveryCode, OptionHelp>>;

/** Adds an event pattern to a hint. It replaces the general advice to write one. */
function withParserHint(
  fault: Diagnostic,
  { suggestion, parsers }: ParserAdvice,
  { shell }: Context,
): Diagnostic {
  const option = (pattern: string): string => `--parser ${shellWord(pattern, shell)}`;
  if (parsers) {
    const above = `if each text is above its clock, use ${option(parsers.above)}`;
    return { ...fault, hint: `${above}; if it is below, use ${option(parsers.below)}` };
  }
  if (suggestion === undefined) {
    const hint = 'correct the clock, or describe the event format with --parser';
    return fault.code === 'log.clock' ? { ...fault, hint: fault.hint ?? hint } : fault;
  }
  const parser = option(suggestion.pattern);
  const advice = `if the first event's host is ${quote(suggestion.host)}, use ${parser}`;
  const isReplaced = fault.hint === undefined || HELP[fault.code]?.parser !== undefined;
  return { ...fault, hint: isReplaced ? advice : `${fault.hint}; ${advice}` };
}

function withOptionHint(fault: Diagnostic, mayBeLog: boolean, given: LogFileOptions): Diagnostic {
  const isFormatInDoubt = !['format.encoding', 'log.checkpoint'].includes(fault.code);
  if (mayBeLog && fault.hint !== undefined && isFormatInDoubt)
    return { ...fault, hint: `${fault.hint}; use --log for a vector-clock log` };
  if (fault.hint === DECREASE_HINT) return fault;
  const help = Object.entries(HELP[fault.code] ?? {})
    .filter(([name]) => given[name as keyof LogFileOptions] === undefined)
    .map(([, advice]) => advice);
  return help.length === 0 ? fault : { ...fault, hint: help.join(', or ') };
}
