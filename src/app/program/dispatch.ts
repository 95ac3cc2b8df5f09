import {
  Command,
  CommanderError,
  type CommandUnknownOpts,
  type Option,
} from '@commander-js/extra-typings';
import { CommandError, usageError } from '../../commands/framework/command-error.js';
import { checkOptions } from '../../commands/framework/declare/check-options.js';
import type {
  CommandAnswer,
  Declare,
  OutputForm,
  Reply,
  ToAction,
} from '../../commands/framework/declare/declaration.js';
import { quotedFor } from '../../commands/framework/declare/examples.js';
import { ignoredOptionNotes } from '../../commands/framework/declare/ignored-options.js';
import { option, pathsOf, traitsOf } from '../../commands/framework/declare/option.js';
import type { Context } from '../../commands/framework/host/context.js';
import { type CommandHost, needsShell } from '../../commands/framework/host/host.js';
import { versionText } from '../../commands/framework/host/version.js';
import { checkExtension, formatIn } from '../../commands/options/output.js';
import type { Answer } from '../../report/answer.js';
import type { Drawable } from '../../report/figure-content/drawable.js';
import { quote } from '../../support/text/json.js';
import { COMMANDS } from './command-list.js';
import type { ProgramContext } from './context.js';
import { GET_STARTED, groupOptions, HELP_LAYOUT, useShortHelp } from './help/help.js';
import type { UsageContext } from './usage/suggestion.js';

/** What a command line has to write. The attachments, such as a figure, are written first. */
interface Answers {
  readonly main: CommandAnswer;
  readonly attachments: readonly CommandAnswer[];
}

/**
 * Parses a command line and runs its command. Returns the answers to write, with the main answer
 * last. Help text is also returned as an answer.
 * @throws CommandError
 */
export async function dispatch(
  argv: readonly string[],
  context: ProgramContext,
  hostCommands: CommandHost['commands'],
): Promise<Answers> {
  if (argv.length === 0) return topLevelAnswers({ outcome: 'invalid', error: () => FIRST_STEPS });
  if (argv[0] === 'version') return dispatch(['--version'], context, hostCommands);
  if (argv[0] === 'help' && argv[1] === 'notation') {
    const { NOTATION_HELP } = await import('./help/notation-help.js');
    return topLevelAnswers({
      outcome: 'holds',
      document: withExamplesFor(context.shell, NOTATION_HELP),
    });
  }
  await rejectFileAsCommand(context, argv[0]);
  let help = '';
  const collect = (text: string): void => {
    help += withExamplesFor(context.shell, text);
  };
  const program = new Command('sameview')
    .exitOverride()
    .configureOutput({ writeOut: collect, writeErr: collect, outputError: () => undefined })
    .showSuggestionAfterError(false)
    // Commander's own version option needs its text in advance, and reading that slows every start.
    .on('option:version', () => {
      collect(`${versionText()}\n`);
      throw new CommanderError(0, 'commander.version', '');
    });
  let answers: Answers | undefined;
  const toAction: ToAction =
    (result, answer) =>
    async (...given) => {
      // Commander passes the command after its arguments and options.
      const command = given.at(-1) as CommandUnknownOpts;
      const rules = await checkOptions(command, context.files);
      context.setOptionRules(rules);
      await checkExtension(context, command);
      const all = answersIn(await answer(...given), command);
      answers = {
        main: { ...all.at(-1)!, result, paths: pathsOf(command) },
        attachments: all.slice(0, -1),
      };
      const notes = [...rules.ignoredOptionNotes(), ...(await ignoredOptionNotes(command, all))];
      for (const note of notes) await context.note(note);
    };
  await declareProgram(program, commandsToLoad(argv), hostCommands, (declareCommand, command) =>
    declareCommand(command, context, toAction),
  );
  if (argv.includes('-h')) useShortHelp(program, context.manual?.());
  // Remembers which subcommand rejected the command line, so that the hint can be about it.
  let failed: CommandUnknownOpts | undefined;
  for (const command of withDescendants(program))
    command.exitOverride((error) => {
      failed = command;
      throw error;
    });
  const usage: UsageContext = { ...context, dryRun: (it) => dryRun(it, context, hostCommands) };
  try {
    await program.parseAsync([...(await withoutHelpCommand(argv, program, usage))], {
      from: 'user',
    });
    return answers!;
  } catch (error) {
    // Commander also throws after --help and --version (exit code 0), and after showing the help
    // because a subcommand is missing.
    if (error instanceof CommanderError && error.exitCode === 0)
      return topLevelAnswers({ outcome: 'holds', document: help });
    if (error instanceof CommanderError && error.code === 'commander.help')
      return topLevelAnswers({ outcome: 'invalid', error: () => help });
    const { explainFailure } = await import('./usage/usage.js');
    const called = program.commands.find((it) => it.name() === argv[0]);
    throw await explainFailure(error, failed ?? called ?? program, usage);
  }
}

/** Returns a command line's arguments without running it, or undefined if it is no safe hint. */
async function dryRun(
  argv: readonly string[],
  context: Context,
  hostCommands: CommandHost['commands'],
): Promise<readonly string[] | undefined> {
  if (argv.join(' ') === 'help notation') return [];
  const ignore = async (): Promise<void> => undefined;
  const program = new Command()
    .exitOverride()
    .configureOutput({ writeOut: ignore, writeErr: ignore });
  let operands: readonly string[] | undefined;
  const check = async (...given: readonly unknown[]): Promise<void> => {
    const command = given.at(-1) as CommandUnknownOpts;
    await checkOptions(command, context.files);
    await checkExtension({ ...context, note: ignore }, command);
    // An option that lacks its value takes the next option instead.
    const lacksValue = Object.values(command.opts()).some(
      (it) => typeof it === 'string' && /^--?[a-z]/.test(it),
    );
    const { overwritesOther } = await import('./usage/overwrite.js');
    operands = lacksValue || (await overwritesOther(command, context)) ? undefined : command.args;
  };
  try {
    await declareProgram(program, commandsToLoad(argv), hostCommands, (declareCommand, command) =>
      declareCommand(command, context, () => check),
    );
    await program.parseAsync(argv, { from: 'user' });
    return operands;
  } catch (error) {
    if (error instanceof CommanderError) return error.exitCode === 0 ? [] : undefined;
    if (error instanceof CommandError) return undefined;
    throw error;
  }
}

function withDescendants(command: CommandUnknownOpts): readonly CommandUnknownOpts[] {
  return [command, ...command.commands.flatMap(withDescendants)];
}

function withExamplesFor(shell: Context['shell'], help: string): string {
  return help.replace(/^ {2}sameview .*/gm, (example) => quotedFor(shell, example));
}

function topLevelAnswers(answer: Answer): Answers {
  return { main: { command: '', answer, form: {} }, attachments: [] };
}

/** Both the notes on ignored options and the writer need the figure, which is slow to build. */
function withCachedPicture(answer: Answer): Answer {
  const { picture } = answer;
  let drawn: Drawable | undefined;
  return picture ? { ...answer, picture: () => (drawn ??= picture()) } : answer;
}

/** Flattens a reply and its attachments (extra outputs, such as a figure), attachments first. */
function answersIn(answer: Reply, command: CommandUnknownOpts): readonly CommandAnswer[] {
  const { attachment, form = command.opts() as OutputForm } = answer;
  const format = form.json ? 'json' : formatIn(command, form);
  const main = {
    command: nameOf(command),
    answer: withCachedPicture(answer),
    form: { ...form, format },
  };
  return attachment ? [...answersIn(attachment, command), main] : [main];
}

/** For example, "recover line". */
function nameOf(command: CommandUnknownOpts): string {
  const { parent } = command;
  return parent?.parent ? `${nameOf(parent)} ${command.name()}` : command.name();
}

/** Handles a file given in place of a command, by naming the command that reads it. */
async function rejectFileAsCommand(context: Context, word = ''): Promise<void> {
  if (word.startsWith('-') || ['help', ...COMMAND_NAMES].includes(word)) return;
  // A project may well have a folder with a name such as "test".
  const status = await context.files.status(word).catch(() => undefined);
  if (status !== undefined && status.kind !== 'folder') {
    await (await import('../../commands/framework/input/input.js')).openFor(context, word);
    throw usageError(
      `${word} is not a command, and its file format is unknown`,
      COMMAND_FIRST_HINT,
    );
  }
  if (/[./\\]/.test(word))
    throw usageError(`no such command or file ${quote(word)}`, COMMAND_FIRST_HINT);
}

const COMMAND_FIRST_HINT = 'start with a command, as in "sameview check FILE"';

const COMMAND_NAMES = COMMANDS.map(({ name }) => name);

const FIRST_STEPS = `${GET_STARTED}\nRun "sameview --help" for a list of commands.\n`;

/** The commands to load: the one being run, or those needed for help or completion. */
function commandsToLoad(argv: readonly string[]): readonly string[] {
  const [first = ''] = argv;
  return ['help', 'completion'].includes(first) ? argv : [first];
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
  if (first !== 'help' || path.length === 0) return argv;
  let parent = program;
  for (const name of path) {
    const command = parent.commands.find((it) => it.name() === name);
    if (command === undefined)
      throw await (await import('./usage/usage.js')).unknownCommand(
        parent,
        name,
        ['--help'],
        context,
      );
    parent = command;
  }
  return [...path, '--help'];
}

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
  const isCommandRun = COMMAND_NAMES.includes(loaded[0] ?? '');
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
    if (!loaded.includes(name)) continue;
    if (load === undefined) throw needsShell(`sameview ${name}`);
    declare((await load()).declare, command);
    for (const it of withDescendants(command)) {
      addFileOptions(it as Command);
      const json = option('--json', 'short for --reporter json', {
        group: 'output',
      });
      addAlias(it as Command, '--reporter', json, 'json');
      addAlias(
        it as Command,
        '--why',
        option('-v, --verbose', 'same as --why', { group: 'output' }),
        true,
      );
      groupOptions(it);
    }
  }
  program.helpCommand('help [command]', 'show help for a command or for the notation');
}

const STRICT_CHECK =
  'forbid lenient syntax and gaps; to fail on an unfinished proof, use --claim bound';

/** Adds `--force`, which the host handles, and `--strict`, which the context handles. */
function addFileOptions(command: Command): void {
  if (command.options.some((it) => traitsOf(it).path === 'output'))
    command.addOption(
      option('--force', 'allow overwriting an input file or a read-only file', { group: 'output' }),
    );
  if (command.registeredArguments.some((it) => traitsOf(it).path === 'input'))
    command.addOption(
      option('--strict', command.name() === 'check' ? STRICT_CHECK : 'disable lenient parsing', {
        group: 'input',
      }),
    );
}

/** If a command has the option `long`, adds one that sets it to `value`, with its conflicts. */
function addAlias(command: Command, long: string, alias: Option, value: unknown): void {
  const original = command.options.find((it) => it.long === long);
  if (original === undefined) return;
  // Commander's types omit this field.
  const { conflictsWith } = original as unknown as { readonly conflictsWith: string[] };
  command.addOption(alias.implies({ [original.attributeName()]: value }).conflicts(conflictsWith));
}
