import { type Command, type CommandUnknownOpts, Option } from '@commander-js/extra-typings';
import type { Declare } from '../../commands/framework/declare/declaration.js';
import { traitsOf, withTable } from '../../commands/framework/declare/option.js';
import type { OptionSpec, OptionTable } from '../../commands/framework/declare/option-spec.js';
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

/** The options that follow from a command's own. No command has to handle them itself. */
const SHARED_OPTIONS = {
  force: {
    flags: '--force',
    description: 'allow overwriting an input file or a read-only file',
    group: 'output',
  },
  strict: { flags: '--strict', description: 'disable lenient parsing', group: 'input' },
  json: {
    flags: '--json',
    description: 'short for --reporter json',
    group: 'output',
    implies: { reporter: 'json' },
    whyIgnored: ({ options: { reporter } }) =>
      reporter === 'json' || reporter === 'human' ? undefined : `with --reporter ${reporter}`,
  },
  verbose: {
    flags: '-v, --verbose',
    description: 'same as --why',
    group: 'output',
    implies: { why: true },
  },
} as const satisfies OptionTable;

const { force, strict } = SHARED_OPTIONS;

/** The commands in which a shared option means something else. */
const SHARED_IN: Readonly<Record<string, OptionTable>> = {
  check: {
    force: {
      ...force,
      description: 'let --fix or --result overwrite a read-only file, or --result an input file',
      group: 'input',
    },
    strict: { ...strict, description: 'forbid lenient syntax, and gaps even in a chain in quotes' },
  },
  new: { force: { ...force, description: 'allow overwriting an existing file' } },
};

function addSharedOptions(command: Command): void {
  const shared = { ...SHARED_OPTIONS, ...SHARED_IN[command.name()] };
  const writesFile = command.options.some((declared) => traitsOf(declared).path === 'output');
  const readsFile = command.registeredArguments.some((it) => traitsOf(it).path === 'input');
  if (writesFile) withTable(command, { force: shared.force });
  if (readsFile) withTable(command, { strict: shared.strict });

  addAlias(command, '--reporter', shared.json);
  addAlias(command, '--why', shared.verbose);
  groupOptions(command);
  addHiddenAliases(command);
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

/** If a command has the option `long`, adds its alias, with the same conflicts. */
function addAlias(command: Command, long: string, alias: OptionSpec): void {
  const original = command.options.find((it) => it.long === long);
  if (original === undefined) {
    return;
  }
  // Commander's types omit this field.
  const { conflictsWith } = original as unknown as { readonly conflictsWith: string[] };
  withTable(command, { alias: { ...alias, conflicts: conflictsWith } });
}
