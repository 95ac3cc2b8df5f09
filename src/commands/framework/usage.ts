import { CommanderError, type CommandUnknownOpts } from '@commander-js/extra-typings';
import { closest } from '../../text/closest.js';
import { shellWord, type UserShell } from '../../text/shell.js';
import { CommandError, usageError } from './command-error.js';
import { examplesOf, quotedFor } from './examples.js';

/**
 * Returns the error to report for a command line that has failed. Guessing at mistakes only after a
 * failure means that a working command line is never rejected. Bugs and interrupts pass through.
 */
export function explainFailure(
  error: unknown,
  command: CommandUnknownOpts,
  argv: readonly string[],
  shell: UserShell | undefined,
): unknown {
  if (error instanceof CommandError) return splitExecution(command, argv, shell) ?? error;
  if (!(error instanceof CommanderError)) return error;
  return splitExecution(command, argv, shell) ?? usageOf(command, error, shell);
}

/** Words that people try as commands, and the commands that they mean. */
const SYNONYMS: ReadonlyMap<string, string> = new Map([
  ['prove', 'generate'],
  ['verify', 'check'],
  ['validate', 'check'],
  ['render', 'draw'],
  ['compare', 'similar'],
  ['tutorial', 'lesson'],
  ['notation', 'help notation'],
]);

/** The error for a name that is not a subcommand of `parent`. */
export function unknownCommand(parent: CommandUnknownOpts, name: string): CommandError {
  const names = parent.commands.map((it) => it.name());
  const synonym = parent.parent === null ? SYNONYMS.get(name) : undefined;
  const meant = synonym ?? closest(name, names);
  const hint =
    meant === undefined
      ? `run "${pathOf(parent)} --help" for a list of commands`
      : `did you mean "${pathOf(parent)} ${meant}"?`;
  return usageError(`unknown command '${name}'`, hint);
}

/** Turns commander's error into a diagnostic that names the most likely mistake. */
function usageOf(
  command: CommandUnknownOpts,
  { code, message }: CommanderError,
  shell: UserShell | undefined,
): CommandError {
  if (code === 'commander.unknownCommand') return unknownCommand(command, command.args[0] ?? '');
  const seeHelp = `run "${pathOf(command)} --help" for usage`;
  const reason = message.replace(/^error: /, '');
  if (code === 'commander.missingArgument')
    return usageError(reason, exampleHint(command, shell) ?? seeHelp);
  if (code === 'commander.missingMandatoryOptionValue') {
    // Commander checks for missing options first, but a mistyped option is the usual cause.
    const [unknown] = command.parseOptions([...command.args]).unknown;
    const hint = exampleHint(command, shell) ?? seeHelp;
    if (unknown === undefined) return usageError(reason, hint);
    const flags = command.options.flatMap(({ long, hidden }) => (long && !hidden ? [long] : []));
    const meant = closest(unknown.replace(/=.*/s, ''), flags);
    return usageError(`unknown option '${unknown}'`, meant ? `did you mean ${meant}?` : hint);
  }
  const [, problem = reason, meant] = /^(.*)\n\(Did you mean (.*)\)$/s.exec(reason) ?? [];
  return usageError(problem, meant === undefined ? seeHelp : `did you mean ${meant}`);
}

/** Offers a complete command line, preferably one that starts with the command itself. */
function exampleHint(
  command: CommandUnknownOpts,
  shell: UserShell | undefined,
): string | undefined {
  const lines = examplesOf(command).map(([, line]) => `sameview ${line}`);
  const example = lines.find((line) => line.startsWith(pathOf(command))) ?? lines[0];
  return example && `try: ${quotedFor(shell, example)}`;
}

/** For example, "sameview recover line". */
function pathOf(command: CommandUnknownOpts): string {
  return command.parent === null ? command.name() : `${pathOf(command.parent)} ${command.name()}`;
}

const TAKES_EXECUTIONS = ['draw', 'similar', 'view', 'run'];
const INPUTS = /^\d+( |$)/;
const FAILURE = /^p\d+[@!?/]\d+([:-][p\d,]*)?$/i;

/**
 * Detects an execution that the shell split at its spaces. The hint repeats the command line with
 * the missing quotes. Returns undefined if no execution was split.
 */
function splitExecution(
  command: CommandUnknownOpts,
  argv: readonly string[],
  shell: UserShell | undefined,
): CommandError | undefined {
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
  const line = words.map((word) => shellWord(word, shell)).join(' ');
  return usageError('an execution with failures needs quotes', `try: sameview ${line}`);
}
