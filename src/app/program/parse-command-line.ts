import { Command, CommanderError, type CommandUnknownOpts } from '@commander-js/extra-typings';
import type { ToAction } from '../../commands/framework/declare/declaration.js';
import type { CommandHost } from '../../commands/framework/host/host.js';
import { versionText } from '../../commands/framework/host/version.js';
import { commandsToLoad, declareProgram, withDescendants } from './declare-program.js';
import { useShortHelp } from './help/help.js';
import { guardOptionValues } from './option-values.js';
import type { ParsedAction } from './run-action.js';
import type { UsageContext } from './usage/suggestion.js';

/** What a command line asks for. A hint for an error is about its `culprit`. */
export type ParsedLine =
  | { readonly kind: 'action'; readonly action: ParsedAction; readonly culprit: CommandUnknownOpts }
  | { readonly kind: 'error'; readonly error: unknown; readonly culprit: CommandUnknownOpts }
  /** Help or the version. It is an error if it is shown because a subcommand is missing. */
  | { readonly kind: 'help'; readonly text: string; readonly isError: boolean };

/** Parses a command line without running it. This turns commander's callbacks into one value. */
export async function parseCommandLine(
  argv: readonly string[],
  context: UsageContext,
  hostCommands: CommandHost['commands'],
): Promise<ParsedLine> {
  const written: string[] = [];
  const program = newProgram((text) => written.push(text));

  let action: ParsedAction | undefined;
  const toAction: ToAction =
    (result, reply) =>
    async (...parsed) => {
      // Commander passes the command after its arguments and options.
      const command = parsed.at(-1) as CommandUnknownOpts;
      action = { command, result, run: () => reply(...parsed) };
    };
  await declareProgram(program, commandsToLoad(argv), hostCommands, (declare, command) =>
    declare(command, context, toAction),
  );
  if (argv.includes('-h')) {
    useShortHelp(program, context.manual?.());
  }

  let culprit: CommandUnknownOpts = program.commands.find((it) => it.name() === argv[0]) ?? program;
  for (const command of withDescendants(program)) {
    guardOptionValues(command, { argv, shell: context.shell });
    command.exitOverride((error) => {
      culprit = command;
      throw error;
    });
  }

  try {
    await program.parseAsync(await withoutHelpCommand(argv, program, context), { from: 'user' });
  } catch (error) {
    return endsWithHelp(error)
      ? { kind: 'help', text: written.join(''), isError: error.exitCode !== 0 }
      : { kind: 'error', error, culprit };
  }
  if (action === undefined) {
    throw new Error('commander has neither selected an action nor shown help');
  }
  return { kind: 'action', action, culprit };
}

/** Commander also throws after it has written help or the version. */
function endsWithHelp(error: unknown): error is CommanderError {
  return (
    error instanceof CommanderError && (error.exitCode === 0 || error.code === 'commander.help')
  );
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

/**
 * Rewrites `help recover cut` to `recover cut --help`.
 * @throws CommandError for an unknown command
 */
async function withoutHelpCommand(
  argv: readonly string[],
  program: CommandUnknownOpts,
  context: UsageContext,
): Promise<readonly string[]> {
  const [first, ...words] = argv;
  if (first !== 'help' || words.length === 0) {
    return argv;
  }

  // `help` has no page of its own, and is described in that of its parent.
  const path = words.filter((word) => !['help', '-h', '--help'].includes(word));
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
