import { CommanderError, type CommandUnknownOpts } from '@commander-js/extra-typings';
import { CommandError, usageError } from '../../../commands/framework/command-error.js';
import { commandLine } from '../../../commands/framework/command-line.js';
import { examplesOf, quotedFor } from '../../../commands/framework/declare/examples.js';
import type { Context } from '../../../commands/framework/host/context.js';
import { exists, isFolder, UnreadableError } from '../../../commands/framework/host/files.js';
import { openFile } from '../../../commands/framework/input/input.js';
import {
  NAMES_AFTER_CHAIN,
  otherCommand,
} from '../../../commands/framework/input/other-command.js';
import { withScenariosHint } from '../../../commands/framework/input/scenarios-hint.js';
import { isExecution } from '../../../model/notation/parse.js';
import { closest } from '../../../support/text/closest.js';
import { shellWord } from '../../../support/text/shell.js';
import { withCaretHint } from './lost-caret.js';
import { withUnusedOutputs } from './overwrite.js';
import { siblingHint, withOwnSelection } from './siblings.js';
import { explainSizesHint, positionalSizesHint, withSizeOptions } from './sizes.js';
import { didYouMean, type UsageContext } from './suggestion.js';
import {
  otherWayFor,
  otherWayForReporter,
  suggestArgument,
  suggestCommand,
  suggestFormat,
  suggestOption,
} from './synonyms.js';

/**
 * Returns the error to report for a command line that has failed. Guessing at mistakes only after a
 * failure means that a working command line is never rejected. Bugs and interrupts pass through.
 */
export async function explainFailure(
  error: unknown,
  command: CommandUnknownOpts,
  context: UsageContext,
): Promise<unknown> {
  if (!(error instanceof CommandError || error instanceof CommanderError)) return error;
  const code = error instanceof CommandError ? error.diagnostic.code : error.code;
  const other = await otherFileError(command, code, context);
  const guess =
    other ??
    withCaretHint(error, context) ??
    (await modelAsArguments(command, context)) ??
    (await endsAsOptions(command, context)) ??
    (await withStarterHint(error, context)) ??
    (await withScenariosHint(error, context)) ??
    (await withGradingHint(error, command, context)) ??
    (await splitExecution(command, context));
  return (
    guess ?? (error instanceof CommandError ? error : usageDiagnostic(command, error, context))
  );
}

/** The starter for each command that reads a file which users write by hand. */
const STARTERS: Readonly<Record<string, string>> = {
  recover: 'run -o domino.run',
  replicate: 'story -o story.json',
};

/** A bare word such as "domino" in place of a file asks for a sample. */
async function withStarterHint(
  error: Error,
  { argv: [name = '', word = ''], files }: Context,
): Promise<CommandError | undefined> {
  if (!(error instanceof UnreadableError) || !Object.hasOwn(STARTERS, name)) return undefined;
  const { diagnostic, source } = error;
  const isBareWord = /^[a-z]+$/.test(word) && error.path === word;
  if (diagnostic.hint || !isBareWord) return undefined;
  const starter = await withUnusedOutputs(files, STARTERS[name]!);
  const hint = `to start from a sample, run: sameview new ${starter}`;
  return new CommandError({ ...diagnostic, hint }, source);
}

/** `grade FOLDER` has the submissions, but does not say what to grade them against. */
async function withGradingHint(
  error: Error,
  command: CommandUnknownOpts,
  { files, shell }: Context,
): Promise<CommandError | undefined> {
  const [path] = command.args;
  if (!(error instanceof CommandError) || command.name() !== 'grade' || path === undefined) {
    return undefined;
  }
  if (!(await isFolder(files, path))) {
    return undefined;
  }

  const hint =
    "put an assignment file or a worksheet's seed before the folder; to only pass or fail " +
    `each proof, run: sameview verify ${shellWord(path, shell)} -n N -f F`;
  return new CommandError({ ...error.diagnostic, hint }, error.source);
}

/** How a command fails if its first argument is a file for another command. */
const MAY_BE_OTHER_FILE = [
  'algorithm.unloadable',
  'commander.excessArguments',
  'commander.missingMandatoryOptionValue',
];

/** Too short for the inputs of an execution, so it is meant as a position in a chain. */
const INDEX = /^\d{1,2}$/;

/** `view` and `similar` take names after a chain file, and only `draw` takes positions. */
function indexHint(command: CommandUnknownOpts, file: string): { readonly hint?: string } {
  if (!hasIndex(command)) return {};
  const part = command.name() === 'view' ? '--at' : '--link';
  return { hint: `to select by position, use: sameview draw ${file} ${part} INDEX` };
}

function hasIndex(command: CommandUnknownOpts): boolean {
  const words = command.args.slice(1).filter((it) => !it.startsWith('-'));
  return (
    command.name() in NAMES_AFTER_CHAIN && words.length > 0 && words.every((it) => INDEX.test(it))
  );
}

/** The error that names the command for the first argument, if that is a file of another kind. */
async function otherFileError(
  command: CommandUnknownOpts,
  code: string,
  context: Context,
): Promise<CommandError | undefined> {
  const isAboutOption = code === 'usage' || code === 'commander.unknownOption';
  const names = NAMES_AFTER_CHAIN[command.name()];
  const [path = '', ...rest] = command.args;
  const mayBeOther = names
    ? rest.length < names.length || (isAboutOption && hasIndex(command))
    : isAboutOption || MAY_BE_OTHER_FILE.includes(code);
  if (!mayBeOther) return undefined;
  const status = await context.files.status(path).catch(() => undefined);
  if (status?.kind !== 'file' || command.parent?.parent) return undefined;
  try {
    const file = await openFile(context, path);
    await file.input.close();
    // An option such as --log can make a command read another format, but never a chain.
    if (isAboutOption && file.input.format?.name !== 'chain') return undefined;
    const diagnostic = otherCommand(file, command.name());
    const hint = isAboutOption && indexHint(command, file.quoted);
    return diagnostic && new CommandError({ ...diagnostic, ...hint }, file.name);
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    return undefined;
  }
}

/**
 * The error for a name that is not a subcommand of `parent`.
 * @param rest the words after the name, which the hint keeps
 */
export async function unknownCommand(
  parent: CommandUnknownOpts,
  name: string,
  rest: readonly string[],
  context: UsageContext,
): Promise<CommandError> {
  const names = parent.commands.map((it) => it.name());
  const closestSpelling = closest(name, names);
  const suggested =
    (parent.parent ? undefined : await suggestCommand(name, rest, context.files)) ??
    (closestSpelling && [...pathOf(parent).split(' ').slice(1), closestSpelling, ...rest]);
  const hint =
    (await didYouMean(suggested ? [suggested, withSizeOptions(suggested)] : [], context)) ??
    `run "${pathOf(parent)} --help" for a list of commands`;
  return usageError(`unknown command '${name}'`, hint);
}

/** Turns commander's error into a diagnostic that names the most likely mistake. */
async function usageDiagnostic(
  command: CommandUnknownOpts,
  { code, message }: CommanderError,
  context: UsageContext,
): Promise<CommandError> {
  const { argv } = context;
  if (code === 'commander.unknownCommand') {
    const [name = ''] = command.args;
    return unknownCommand(command, name, argv.slice(argv.indexOf(name) + 1), context);
  }
  const seeHelp = `run "${pathOf(command)} --help" for usage`;
  const reason = message.replace(/^error: /, '');
  if (code === 'commander.missingArgument')
    return usageError(reason, (await exampleHint(command, context)) ?? seeHelp);
  if (code === 'commander.invalidArgument')
    return usageError(
      reason,
      (await didYouMean([suggestFormat(command, argv)], context)) ??
        (await selectionHint(command, context)) ??
        (await siblingHint(context)) ??
        otherWayForReporter(argv) ??
        seeHelp,
    );
  if (!MAY_BE_MISTYPED.includes(code)) return usageError(reason, seeHelp);
  // Commander checks for missing options first, but a mistyped word is the usual cause.
  const { operands, unknown } = command.parseOptions([...command.args]);
  const [typed] = unknown;
  if (typed !== undefined)
    return usageError(
      `unknown option '${typed}'`,
      await optionHint(command, typed, seeHelp, context),
    );
  const expected = command.registeredArguments;
  const surplus = expected.at(-1)?.variadic ? undefined : operands[expected.length];
  if (surplus === undefined)
    return usageError(reason, (await sizeHint(command, context)) ?? seeHelp);
  // A file that exists is more likely a second input than an output.
  const isFile = await exists(context.files, surplus);
  const guess = isFile ? undefined : suggestArgument(command, argv, surplus);
  const hint =
    (await positionalSizesHint(command, context)) ??
    (await didYouMean([endsAsBetween(command, argv, operands), guess], context));
  const isMissing = code === 'commander.missingMandatoryOptionValue';
  return usageError(isMissing ? `unexpected argument '${surplus}'` : reason, hint ?? seeHelp);
}

/** Offers this command's way to select a part of a chain, if that makes the command line valid. */
async function selectionHint(
  command: CommandUnknownOpts,
  context: UsageContext,
): Promise<string | undefined> {
  const words = withOwnSelection(command, context.argv);
  return words && (await context.dryRun(words)) && didYouMean([words], context);
}

/** `generate A B` asks for a chain between two executions. */
function endsAsBetween(
  command: CommandUnknownOpts,
  argv: readonly string[],
  operands: readonly string[],
): readonly string[] | undefined {
  const areEnds =
    operands.length === 2 && operands.every((it) => !INDEX.test(it) && isExecution(it));
  if (command.name() !== 'generate' || !areEnds) return undefined;
  return [...argv.filter((it) => !operands.includes(it)), '--between', ...operands];
}

/** The command line that an unknown option probably stands for, or else an example. */
async function optionHint(
  command: CommandUnknownOpts,
  typed: string,
  seeHelp: string,
  context: UsageContext,
): Promise<string> {
  const { argv, shell, files } = context;
  const at = argv.indexOf(typed);
  const value = /=(.*)/s.exec(typed)?.[1] ?? argv[at + 1];
  // Other tools take a report's file after its option, as in `--junit results.xml`.
  if (/\.(xml|sarif)$/.test(value ?? '') && !(await exists(files, value!))) {
    const words = argv.toSpliced(at, 2, '--reporter', typed.slice(2));
    if (await context.dryRun(words))
      return `try: ${commandLine({ argv: words, shell })} > ${shellWord(value!, shell)}`;
  }
  if (/^(-o|--output)$/.test(typed) && value && !/\.(svg|tex|png|pdf|html|chain)$/.test(value))
    return `to save the output, redirect it with > ${shellWord(value, shell)}`;
  const guess =
    (await selectionHint(command, context)) ??
    (await explainSizesHint(command, typed, context)) ??
    (await didYouMean(suggestOption(command, argv, typed), context, value)) ??
    (await siblingHint(context));
  return guess ?? otherWayFor(typed, command.name()) ?? seeHelp;
}

const MAY_BE_MISTYPED = [
  'commander.excessArguments',
  'commander.missingMandatoryOptionValue',
  'commander.unknownOption',
];

/** The user's command line with the missing `-n` and `-f`, or an example if it lacks more. */
async function sizeHint(
  command: CommandUnknownOpts,
  context: UsageContext,
): Promise<string | undefined> {
  // The example is for a command that takes an argument but got none. --exec counts as one.
  const { processes, faulty, exec } = command.opts();
  if (
    command.args.length + Number(exec !== undefined) <
    Math.min(1, command.registeredArguments.length)
  )
    return exampleHint(command, context);
  const needsProcesses = command.options.some((it) => it.short === '-n' && it.mandatory);
  // The value to suggest for -n, or 0 if -n need not be added.
  const n = needsProcesses && processes === undefined ? Math.max(4, Number(faulty ?? 0) + 2) : 0;
  const added = [...(n > 0 ? ['-n', String(n)] : []), ...(faulty === undefined ? ['-f', '1'] : [])];
  const { argv, shell, dryRun } = context;
  const words = argv.toSpliced(argv.includes('--') ? argv.indexOf('--') : argv.length, 0, ...added);
  return (await dryRun(words))
    ? `try: ${commandLine({ argv: words, shell })}`
    : exampleHint(command, context);
}

/**
 * Offers a command line that works as it is, so it must not need a file. One that starts with the
 * command itself is preferred.
 */
async function exampleHint(
  command: CommandUnknownOpts,
  { shell, files, argv }: Context,
): Promise<string | undefined> {
  // A default subcommand was not typed, so its parent's examples fit best.
  const typed = argv.includes(command.name()) ? command : command.parent!;
  const lines = [typed, typed.parent ?? typed]
    .flatMap(examplesOf)
    .map(([, line]) => `sameview ${line}`)
    .filter((line) => !INPUT_FILE.test(line) && line.includes(pathOf(typed)));
  const own = typed.commands.length === 0 && lines.find((line) => line.startsWith(pathOf(typed)));
  const example = own || lines[0];
  return example && `try: ${quotedFor(shell, await withUnusedOutputs(files, example))}`;
}

/** The name of a file or of a class's folder that does not follow an option for an output. */
const INPUT_FILE = /(?<! (?:-o|--result)) (?:[\w/*-]+\.[a-z]+|submissions|\.\/proofs)\b/;

const MODEL_FIELD = /^(n|f|t|r|rounds)=(\d\S*?),?$/;

/** Detects a model that is written as in a file, such as `n=4 f=1`, in place of options. */
async function modelAsArguments(
  command: CommandUnknownOpts,
  context: UsageContext,
): Promise<CommandError | undefined> {
  const typed = command.args.find((it) => MODEL_FIELD.test(it));
  if (typed === undefined || (await exists(context.files, typed))) return undefined;
  const words = context.argv.flatMap((word) => {
    const [, key, value] = MODEL_FIELD.exec(word) ?? [];
    return key === undefined ? word : [key === 't' ? '-f' : `-${key[0]}`, value!];
  });
  const hint = await didYouMean([words, [...words, '-f', '1'], [...words, '-n', '4']], context);
  return hint === undefined ? undefined : usageError(`unexpected argument '${typed}'`, hint);
}

/** Detects the ends of a chain in `generate --from A --to B`, which is how `check` takes them. */
async function endsAsOptions(
  command: CommandUnknownOpts,
  context: UsageContext,
): Promise<CommandError | undefined> {
  if (command.name() !== 'generate') return undefined;
  const words = context.argv.flatMap((it) => /^(--from|--to)=(.*)/.exec(it)?.slice(1) ?? it);
  const [from, to] = ['--from', '--to'].map((flag) =>
    words.includes(flag) ? words.splice(words.indexOf(flag), 2)[1] : undefined,
  );
  // An index is a number too, so digits count as inputs only if there is one for each process.
  const n = Number(words[words.findIndex((it) => it === '-n' || it === '--processes') + 1]);
  const isEnd = (it: string): boolean =>
    /^\d+$/.test(it) ? to !== undefined && it.length === n : isExecution(it);
  const given = [from, to].filter((it) => it !== undefined);
  if (given.length === 0 || !given.every(isEnd)) return undefined;
  return usageError(
    'generate takes the ends of a chain with --between; its --from is an index',
    await didYouMean([[...words, '--between', from ?? 'alpha^0', to ?? 'alpha^n']], context),
  );
}

/** For example, "sameview recover line". */
function pathOf(command: CommandUnknownOpts): string {
  return command.parent === null ? command.name() : `${pathOf(command.parent)} ${command.name()}`;
}

const TAKES_EXECUTIONS = ['draw', 'similar', 'view', 'run', 'valence'];
const INPUTS = /^\d+( |$)/;
const FAILURE = /^p\d+[@!?/]\d+([:-][p\d,]*)?$/i;

/**
 * Detects an execution that the shell split at its spaces. The hint repeats the command line with
 * the missing quotes. Returns undefined if no execution was split.
 */
async function splitExecution(
  command: CommandUnknownOpts,
  { argv, shell, dryRun }: UsageContext,
): Promise<CommandError | undefined> {
  const expectsExecution = (previous: string): boolean => {
    const option = command.options.find(({ long, short }) => [long, short].includes(previous));
    if (option?.required) return option.flags.endsWith('<execution>');
    return TAKES_EXECUTIONS.includes(command.name());
  };
  const words: string[] = [];
  for (const word of argv) {
    const last = words.at(-1) ?? '';
    if (FAILURE.test(word) && INPUTS.test(last) && expectsExecution(words.at(-2) ?? ''))
      words[words.length - 1] = `${last} ${word}`;
    else words.push(word);
  }
  if (words.length === argv.length) return undefined;
  const line = commandLine({ argv: words, shell });
  return usageError(
    'an execution with failures needs quotes',
    (await dryRun(words)) && `try: ${line}`,
  );
}
