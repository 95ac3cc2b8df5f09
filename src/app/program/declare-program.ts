import { type Command, type CommandUnknownOpts, Option } from '@commander-js/extra-typings';
import type { Declare } from '../../commands/framework/declare/declaration.js';
import { option, traitsOf } from '../../commands/framework/declare/option.js';
import { type CommandHost, needsShell } from '../../commands/framework/host/host.js';
import { commandNamed, OPTION_ALIASES } from '../../support/input/command-aliases.js';
import { COMMANDS } from './command-list.js';
import { groupOptions, HELP_LAYOUT } from './help/help.js';

const HELP = `
Run "sameview help COMMAND" for a command's examples and options.
Run "sameview help notation" to see how executions and chains are written.
The manual is in sameview's folder docs, whose path "sameview -h" shows.

Exit codes: 0 success, 1 negative verdict, 2 invalid input or usage,
3 limit reached, 70 internal error, 130 interrupted.`;

/**
 * Adds every command to the program. Only those in `loaded` get their arguments and options,
 * because loading all of them would slow down start-up.
 */
export async function declareProgram(
  program: Command,
  loaded: readonly string[],
  hostCommands: CommandHost['commands'],
  declare: (declareCommand: Declare, command: Command) => void,
): Promise<void> {
  const isCommandRun = COMMANDS.some(({ name }) => name === loaded[0]);
  program
    .configureHelp(HELP_LAYOUT)
    .description(
      'Generates, checks and draws the proof that consensus needs f+1 rounds, and tests ' +
        'consensus algorithms.',
    )
    // After a command, -v would end the program with exit code 0 and no verdict.
    .option(isCommandRun ? '--version' : '-v, --version', 'print the version and build information')
    .helpOption('-h, --help', 'show help (-h for a summary)')
    .addHelpText('after', HELP);

  for (const { name, group, summary, load = hostCommands?.[name] } of COMMANDS) {
    program.commandsGroup(`${group}:`);
    const command = program.command(name).summary(summary).description(summary);
    if (!loaded.includes(name)) {
      continue;
    }
    if (load === undefined) {
      throw needsShell(`sameview ${name}`);
    }
    declare((await load()).declare, command);
    for (const descendant of withDescendants(command)) {
      addSharedOptions(descendant as Command);
    }
  }

  program.helpCommand('help [command]', 'show help for a command or for the notation');
}

/** Returns the commands to load: the one being run, or those needed for help or completion. */
export function commandsToLoad(argv: readonly string[]): readonly string[] {
  const [first = ''] = argv;
  return ['help', 'completion'].includes(first) ? argv.map(commandNamed) : [first];
}

export function withDescendants(command: CommandUnknownOpts): readonly CommandUnknownOpts[] {
  return [command, ...command.commands.flatMap(withDescendants)];
}

const STRICT_CHECK = 'forbid lenient syntax, and gaps even in a chain in quotes';

/** Adds the options that follow from a command's own. No command has to handle them itself. */
function addSharedOptions(command: Command): void {
  const writesFile = command.options.some((declared) => traitsOf(declared).path === 'output');
  if (writesFile) {
    command.addOption(forceOption(command.name()));
  }

  const readsFile = command.registeredArguments.some((it) => traitsOf(it).path === 'input');
  if (readsFile) {
    const description = command.name() === 'check' ? STRICT_CHECK : 'disable lenient parsing';
    command.addOption(option('--strict', description, { group: 'input' }));
  }

  const json = option('--json', 'short for --reporter json', {
    group: 'output',
    whyIgnored: ({ options: { reporter } }) =>
      reporter === 'json' || reporter === 'human' ? undefined : `with --reporter ${reporter}`,
  });
  const verbose = option('-v, --verbose', 'same as --why', { group: 'output' });
  addAlias(command, '--reporter', json, 'json');
  addAlias(command, '--why', verbose, true);

  groupOptions(command);
  addHiddenAliases(command);
}

function forceOption(commandName: string): Option {
  if (commandName === 'check') {
    const description =
      'let --fix or --result overwrite a read-only file, or --result an input file';
    return option('--force', description, { group: 'input' });
  }
  const target = commandName === 'new' ? 'an existing file' : 'an input file or a read-only file';
  return option('--force', `allow overwriting ${target}`, { group: 'output' });
}

/** Adds options such as `--n`, which parse and store their value as the original does. */
function addHiddenAliases(command: Command): void {
  for (const [short, flag] of OPTION_ALIASES) {
    const original = command.options.find((declared) => declared.short === short);
    if (original === undefined) {
      continue;
    }
    const alias = new Option(`${flag} <count>`).hideHelp();
    // Commander stores an option's value, and tells its listeners, under this name.
    alias.name = () => original.name();
    command.addOption(original.parseArg ? alias.argParser(original.parseArg) : alias);
  }
}

/** If a command has the option `long`, adds one that sets it to `value`, with its conflicts. */
function addAlias(command: Command, long: string, alias: Option, value: unknown): void {
  const original = command.options.find((it) => it.long === long);
  if (original === undefined) {
    return;
  }
  // Commander's types omit this field.
  const { conflictsWith } = original as unknown as { readonly conflictsWith: string[] };
  command.addOption(alias.implies({ [original.attributeName()]: value }).conflicts(conflictsWith));
}
