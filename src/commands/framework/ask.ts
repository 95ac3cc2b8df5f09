import {
  Command,
  CommanderError,
  type CommandUnknownOpts,
  Option,
} from '@commander-js/extra-typings';
import type { Answer } from '../../report/answer.js';
import { quote } from '../../text/json.js';
import { COMMANDS } from '../command-list.js';
import { checkExtension, formatIn } from '../options/output.js';
import { usageError } from './command-error.js';
import type { Context } from './context.js';
import { quotedFor } from './examples.js';
import { exists } from './files.js';
import { GET_STARTED, HELP_LAYOUT } from './help.js';
import { type CommandHost, needsShell } from './host.js';
import { groupOptions } from './option-groups.js';
import type { Answered, Answering, Declare, Form, Reply } from './question.js';
import { versionText } from './version.js';

/**
 * Parses a command line and runs its command. Returns the answers to write, with the main answer
 * last. Help text is also returned as an answer.
 * @throws CommandError
 */
export async function ask(
  argv: readonly string[],
  context: Context,
  hosted: CommandHost['commands'],
): Promise<readonly Answered[]> {
  if (argv.length === 0) return ofProgram({ outcome: 'invalid', error: () => FIRST_STEPS });
  if (argv[0] === 'version') return ask(['--version'], context, hosted);
  if (argv[0] === 'help' && argv[1] === 'notation') {
    const { NOTATION_HELP } = await import('./notation-help.js');
    return ofProgram({ outcome: 'holds', document: withExamplesFor(context.shell, NOTATION_HELP) });
  }
  await refuseFile(context, argv[0]);
  let help = '';
  const collect = (text: string): void => {
    help += withExamplesFor(context.shell, text);
  };
  const program = new Command('sameview')
    .exitOverride()
    .configureOutput({ writeOut: collect, writeErr: collect, outputError: () => undefined })
    .showSuggestionAfterError()
    // Commander's own version option needs its text in advance, and reading that slows every start.
    .on('option:version', () => {
      collect(`${versionText()}\n`);
      throw new CommanderError(0, 'commander.version', '');
    });
  let answers: readonly Answered[] = [];
  const answering: Answering =
    (answer) =>
    async (...given) => {
      // Commander passes the command after its arguments and options.
      const command = given.at(-1) as CommandUnknownOpts;
      await checkExtension(context, command);
      answers = answersIn(await answer(...given), command);
    };
  await declareProgram(program, loadedFor(argv), hosted, (question, command) =>
    question(command, context, answering),
  );
  let failed: CommandUnknownOpts | undefined;
  for (const command of withDescendants(program))
    command.exitOverride((error) => {
      failed = command;
      throw error;
    });
  try {
    await program.parseAsync([...(await withoutHelpCommand(argv, program))], { from: 'user' });
    return answers;
  } catch (error) {
    if (error instanceof CommanderError && error.exitCode === 0)
      return ofProgram({ outcome: 'holds', document: help });
    if (error instanceof CommanderError && error.code === 'commander.help')
      return ofProgram({ outcome: 'invalid', error: () => help });
    const { explainFailure } = await import('./usage.js');
    const called = program.commands.find((it) => it.name() === argv[0]);
    throw explainFailure(error, failed ?? called ?? program, argv, context.shell);
  }
}

function withDescendants(command: CommandUnknownOpts): readonly CommandUnknownOpts[] {
  return [command, ...command.commands.flatMap(withDescendants)];
}

function withExamplesFor(shell: Context['shell'], help: string): string {
  return help.replace(/^ {2}sameview .*/gm, (example) => quotedFor(shell, example));
}

function ofProgram(answer: Answer): readonly Answered[] {
  return [{ command: '', answer, form: {} }];
}

function answersIn(answer: Reply, command: CommandUnknownOpts): readonly Answered[] {
  const { attachment, form = command.opts() as Form } = answer;
  const format = form.json ? 'json' : formatIn(command, form);
  const own = { command: nameOf(command), answer, form: { ...form, format } };
  return attachment ? [...answersIn(attachment, command), own] : [own];
}

/** For example, "recover line". */
function nameOf(command: CommandUnknownOpts): string {
  const { parent } = command;
  return parent?.parent ? `${nameOf(parent)} ${command.name()}` : command.name();
}

/** Handles a file given in place of a command, by naming the command that reads it. */
async function refuseFile(context: Context, word = ''): Promise<void> {
  if (word.startsWith('-') || ['help', ...NAMES].includes(word)) return;
  if (await exists(context.files, word)) {
    await (await import('./input.js')).openFor(context, word);
    throw usageError(`${word} is not a command, and its file format is unknown`, COMMAND_FIRST);
  }
  if (/[./\\]/.test(word))
    throw usageError(`no such command or file ${quote(word)}`, COMMAND_FIRST);
}

const COMMAND_FIRST = 'start with a command, as in "sameview check FILE"';

const NAMES = COMMANDS.map(({ name }) => name);

const FIRST_STEPS = `${GET_STARTED}\nRun "sameview --help" for a list of commands.\n`;

/** The commands to load: the one being run, or those needed for help or completion. */
function loadedFor(argv: readonly string[]): readonly string[] {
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
): Promise<readonly string[]> {
  const [first, ...path] = argv;
  if (first !== 'help' || path.length === 0) return argv;
  let parent = program;
  for (const name of path) {
    const command = parent.commands.find((it) => it.name() === name);
    if (command === undefined) throw (await import('./usage.js')).unknownCommand(parent, name);
    parent = command;
  }
  return [...path, '--help'];
}

const HELP = `
Run "sameview help COMMAND" for a command's examples and options.
Run "sameview help notation" to see how executions and chains are written.

Exit codes: 0 success, 1 negative verdict, 2 invalid input or usage,
3 limit reached, 70 internal error, 130 interrupted.`;

/**
 * Adds every command to the program. Only those in `loaded` get their arguments and options,
 * because loading all of them would slow down start-up.
 */
export async function declareProgram(
  program: Command,
  loaded: readonly string[],
  hosted: CommandHost['commands'],
  declare: (question: Declare, command: Command) => void,
): Promise<void> {
  program
    .configureHelp(HELP_LAYOUT)
    .description(
      'Generates, checks and explains the indistinguishability proof that consensus needs f+1 ' +
        'rounds.',
    )
    .option('-v, --version', 'print the version and build information')
    .helpOption('-h, --help', 'show this help')
    .addHelpText('after', HELP);
  for (const { name, group, summary, load = hosted?.[name] } of COMMANDS) {
    program.commandsGroup(`${group}:`);
    const command = program.command(name).summary(summary).description(summary);
    if (!loaded.includes(name)) continue;
    if (load === undefined) throw needsShell(`sameview ${name}`);
    declare((await load()).declare, command);
    for (const it of withDescendants(command)) {
      addFileOptions(it as Command);
      addJsonOption(it as Command);
      groupOptions(it);
    }
  }
  program.helpCommand('help [command]', 'show help for a command or for the notation');
}

/** Adds `--force`, which the host handles, and `--strict`, which `respond` handles. */
function addFileOptions(command: Command): void {
  const writes = command.options.some(({ long }) => long === '--output' || long === '--result');
  if (writes) command.option('--force', 'allow overwriting an input file or a read-only file');
  const reads = command.registeredArguments.some((it) => /file|folder/.test(it.name()));
  if (reads) command.option('--strict', 'disable lenient parsing');
}

/** Adds `--json` to every command with `--reporter`. It conflicts with the same options. */
function addJsonOption(command: Command): void {
  const reporter = command.options.find(({ long }) => long === '--reporter');
  if (reporter === undefined) return;
  // Commander's types omit this field.
  const { conflictsWith } = reporter as unknown as { readonly conflictsWith: string[] };
  const json = new Option('--json', 'short for --reporter json');
  command.addOption(json.implies({ reporter: 'json' }).conflicts(conflictsWith));
}
