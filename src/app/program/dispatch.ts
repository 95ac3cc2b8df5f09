import { Command, CommanderError, type CommandUnknownOpts } from '@commander-js/extra-typings';
import { usageError } from '../../commands/framework/command-error.js';
import type { ToAction } from '../../commands/framework/declare/declaration.js';
import { quotedFor } from '../../commands/framework/declare/examples.js';
import type { Context } from '../../commands/framework/host/context.js';
import type { CommandHost } from '../../commands/framework/host/host.js';
import { versionText } from '../../commands/framework/host/version.js';
import { openFor } from '../../commands/framework/input/input.js';
import type { Answer } from '../../report/answer.js';
import { quote } from '../../support/text/json.js';
import { COMMANDS } from './command-list.js';
import type { ProgramContext } from './context.js';
import { commandsToLoad, declareProgram, withDescendants } from './declare-program.js';
import { GET_STARTED, useShortHelp } from './help/help.js';
import { type Answers, runAction } from './run-action.js';
import type { UsageContext } from './usage/suggestion.js';

const FIRST_STEPS = `${GET_STARTED}\nRun "sameview --help" for a list of commands.\n`;

/**
 * Parses a command line, runs its command, and returns what to write. Help is an answer too.
 * @throws CommandError
 */
export async function dispatch(
  argv: readonly string[],
  context: ProgramContext,
  hostCommands: CommandHost['commands'],
): Promise<Answers> {
  const [first, second] = argv;
  if (first === undefined) {
    return programAnswer({ outcome: 'invalid', error: () => FIRST_STEPS });
  }
  if (first === 'help' && second === 'notation') {
    const { NOTATION_HELP } = await import('./help/notation-help.js');
    return programAnswer({ outcome: 'holds', document: forShell(context, NOTATION_HELP) });
  }
  if (first === 'version') {
    return parseAndRun(['--version'], context, hostCommands);
  }

  await assertNotFile(context, first);
  return parseAndRun(argv, context, hostCommands);
}

/** Drives commander, which reports everything through callbacks and exceptions. */
async function parseAndRun(
  argv: readonly string[],
  context: ProgramContext,
  hostCommands: CommandHost['commands'],
): Promise<Answers> {
  let help = '';
  const program = newProgram((text) => {
    help += forShell(context, text);
  });

  let answers: Answers | undefined;
  const toAction: ToAction =
    (result, action) =>
    async (...parsed) => {
      // Commander passes the command after its arguments and options.
      const command = parsed.at(-1) as CommandUnknownOpts;
      answers = await runAction(context, command, result, () => action(...parsed));
    };
  await declareProgram(program, commandsToLoad(argv), hostCommands, (declare, command) =>
    declare(command, context, toAction),
  );
  if (argv.includes('-h')) {
    useShortHelp(program, context.manual?.());
  }

  // The hint for an error is about the subcommand that has rejected the command line.
  let culprit: CommandUnknownOpts = program.commands.find((it) => it.name() === argv[0]) ?? program;
  for (const command of withDescendants(program)) {
    command.exitOverride((error) => {
      culprit = command;
      throw error;
    });
  }

  const usage = usageContext(context, hostCommands);
  try {
    await program.parseAsync(await withoutHelpCommand(argv, program, usage), { from: 'user' });
  } catch (error) {
    const answer = helpAnswer(error, help);
    if (answer) {
      return programAnswer(answer);
    }
    const { explainFailure } = await import('./usage/usage.js');
    throw await explainFailure(error, culprit, usage);
  }

  if (answers === undefined) {
    throw new Error('commander has neither run a command nor shown help');
  }
  return answers;
}

/** Returns a program that passes its help and its version to `write`, and never exits. */
function newProgram(write: (text: string) => void): Command {
  return (
    new Command('sameview')
      .exitOverride()
      .configureOutput({ writeOut: write, writeErr: write, outputError: () => undefined })
      .showSuggestionAfterError(false)
      // Commander's own option needs the version in advance, and reading that slows every start.
      .on('option:version', () => {
        write(`${versionText()}\n`);
        throw new CommanderError(0, 'commander.version', '');
      })
  );
}

/** Commander also throws after --help and --version, and after the help for a missing command. */
function helpAnswer(error: unknown, help: string): Answer | undefined {
  if (!(error instanceof CommanderError)) {
    return undefined;
  }
  if (error.exitCode === 0) {
    return { outcome: 'holds', document: help };
  }
  return error.code === 'commander.help' ? { outcome: 'invalid', error: () => help } : undefined;
}

/** Wraps an answer that comes from the program itself, and not from one of its commands. */
function programAnswer(answer: Answer): Answers {
  return { main: { command: '', answer, form: {} }, attachments: [] };
}

const HELP_EXAMPLE = /^ {2}sameview .*/gm;

/** Quotes the examples in a help text for the user's shell. */
function forShell({ shell }: Context, help: string): string {
  return help.replace(HELP_EXAMPLE, (example) => quotedFor(shell, example));
}

function usageContext(context: Context, hostCommands: CommandHost['commands']): UsageContext {
  return {
    ...context,
    async dryRun(argv) {
      const { dryRun } = await import('./usage/dry-run.js');
      return dryRun(argv, context, hostCommands);
    },
  };
}

const LOOKS_LIKE_PATH = /[./\\]/;

/** @throws CommandError for a file in place of a command, naming the command that reads it */
async function assertNotFile(context: Context, word: string): Promise<void> {
  const isCommand = word === 'help' || COMMANDS.some(({ name }) => name === word);
  if (isCommand || word.startsWith('-')) {
    return;
  }

  const hint = 'start with a command, as in "sameview check FILE"';
  const status = await context.files.status(word).catch(() => undefined);
  // A project may well have a folder with a name such as "test".
  if (status !== undefined && status.kind !== 'folder') {
    // For a known format, this throws the error that names its command.
    await openFor(context, word);
    throw usageError(`${word} is not a command, and its file format is unknown`, hint);
  }
  if (LOOKS_LIKE_PATH.test(word)) {
    throw usageError(`no such command or file ${quote(word)}`, hint);
  }
}

/**
 * Rewrites `help recover cut` to `recover cut --help`.
 * @throws CommandError for an unknown command
 */
async function withoutHelpCommand(
  argv: readonly string[],
  program: CommandUnknownOpts,
  context: UsageContext,
): Promise<readonly string[]> {
  const [first, ...path] = argv;
  if (first !== 'help' || path.length === 0) {
    return argv;
  }

  let parent = program;
  for (const name of path) {
    const command = parent.commands.find((it) => it.name() === name);
    if (command === undefined) {
      const { unknownCommand } = await import('./usage/usage.js');
      throw await unknownCommand(parent, name, ['--help'], context);
    }
    parent = command;
  }
  return [...path, '--help'];
}
