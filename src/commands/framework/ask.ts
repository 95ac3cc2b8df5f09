import {
  Command,
  CommanderError,
  type CommandUnknownOpts,
  Help,
} from '@commander-js/extra-typings';
import type { Answer } from '../../report/answer.js';
import { closest } from '../../text/closest.js';
import { quote } from '../../text/json.js';
import { COMMANDS } from '../command-list.js';
import { formatIn, noteEnding } from '../options/output.js';
import type { Context } from './context.js';
import { examplesSection } from './examples.js';
import { exists } from './files.js';
import { type CommandHost, needsShell } from './host.js';
import type { Answered, Answering, Declare, Form, Reply } from './question.js';
import { type Refusal, usageError } from './refusal.js';
import { versionText } from './version.js';

/**
 * Parses a command line, and asks its question. Returns what is to be written, the main answer
 * last. The help is an answer, too.
 * @throws Refusal
 */
export async function ask(
  argv: readonly string[],
  context: Context,
  hosted: CommandHost['commands'],
): Promise<readonly Answered[]> {
  if (argv.length === 0) return ofProgram({ outcome: 'invalid', error: () => FIRST_STEPS });
  if (argv[0] === 'version') return ask(['--version'], context, hosted);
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
      await noteEnding(context, command);
      answers = answersIn(await answer(...given), command);
    };
  await declareProgram(program, loadedFor(argv), hosted, (question, command) =>
    question(command, context, answering),
  );
  try {
    await program.parseAsync([...withoutHelpCommand(argv, program)], { from: 'user' });
    return answers;
  } catch (error) {
    if (!(error instanceof CommanderError)) throw error;
    if (error.exitCode === 0) return ofProgram({ outcome: 'holds', document: help });
    if (error.code !== 'commander.help') throw usageOf(error);
    return ofProgram({ outcome: 'invalid', error: () => help });
  }
}

/** The examples in the help have single quotes, which cmd.exe does not understand. */
function withExamplesFor(shell: Context['shell'], help: string): string {
  if (shell === undefined || shell === 'posix') return help;
  return help.replace(/^ {2}sameview .*/gm, (example) => example.replaceAll("'", '"'));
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

/** As in "recover line". */
function nameOf(command: CommandUnknownOpts): string {
  const { parent } = command;
  return parent?.parent ? `${nameOf(parent)} ${command.name()}` : command.name();
}

/** Commander's message as one of our diagnostics. */
function usageOf({ message }: CommanderError): Refusal {
  const [, reason = message, suggestion] =
    /^(?:error: )?(.*?)(?:\n\((Did you mean .*)\))?$/s.exec(message) ?? [];
  const hint = '"sameview help" lists the commands, "sameview help COMMAND" its options';
  return usageError(reason, suggestion ?? hint);
}

/** Names the command that reads a file, where a file stands in the place of the command. */
async function refuseFile(context: Context, word = ''): Promise<void> {
  if (word.startsWith('-') || ['help', ...NAMES].includes(word)) return;
  if (await exists(context.files, word)) {
    await (await import('./input.js')).openFor(context, word);
    throw usageError(`${word} is a file, but in no format of sameview`, COMMAND_FIRST);
  }
  if (/[./\\]/.test(word)) throw usageError(`there is no file ${quote(word)}`, COMMAND_FIRST);
}

const COMMAND_FIRST = 'a command comes first, as in "sameview check FILE"';

const NAMES = COMMANDS.map(({ name }) => name);

/** Helps a person who does not know yet where to begin. */
const FIRST_STEPS = `Three things to begin with:

  sameview generate -n 3 -f 1                  write the proof for 3 processes and 1 crash
  sameview explore -n 4 -f 2 -o proof.html     write a web page that leads through a proof
  sameview refute floodset -n 4 -f 2 -r 2      see how an algorithm fails that is too fast

"sameview help" lists all commands.
`;

/** The commands whose options are needed: the one that is called, or is asked about. */
function loadedFor(argv: readonly string[]): readonly string[] {
  const [first = ''] = argv;
  return ['help', 'completion'].includes(first) ? argv : [first];
}

/** `help recover cut` means `recover cut --help`. @throws Refusal if there is no such command */
function withoutHelpCommand(argv: readonly string[], program: Command): readonly string[] {
  const [first, ...path] = argv;
  if (first !== 'help' || path.length === 0) return argv;
  let known = program.commands;
  for (const name of path) {
    const command = known.find((it) => it.name() === name);
    if (command === undefined) {
      const names = known.map((it) => it.name());
      const meant = closest(name, names);
      const hint = meant === undefined ? '"sameview help" lists them' : `did you mean ${meant}?`;
      throw usageError(`there is no command ${quote(path.join(' '))}`, hint);
    }
    known = command.commands;
  }
  return [...path, '--help'];
}

const HELP = `
Example:
  sameview generate -n 3 -f 1 | sameview check -

Exit codes: 0 holds, 1 does not hold, 2 bad input or usage, 3 incomplete, 70 our bug,
130 interrupted.
"sameview help COMMAND" shows a command's options and an example.`;

/**
 * Gives the program all its commands. Only those in `loaded` know their arguments and options: to
 * load all of them takes long.
 */
export async function declareProgram(
  program: Command,
  loaded: readonly string[],
  hosted: CommandHost['commands'],
  declare: (question: Declare, command: Command) => void,
): Promise<void> {
  program
    .configureHelp({
      formatHelp: (command, help) =>
        Help.prototype.formatHelp
          .call(help, command, help)
          .replace(/^(?=Arguments:|Options:)/m, () => examplesSection(command)),
    })
    .description(
      'Generates, checks and explains the chains of look-alike executions that prove the ' +
        'f+1 round lower bound for consensus.',
    )
    .option('-v, --version', 'print the version, and what it was built from')
    .addHelpText('after', HELP);
  for (const { name, summary, load = hosted?.[name] } of COMMANDS) {
    const command = program.command(name).summary(summary).description(summary);
    if (!loaded.includes(name)) continue;
    if (load === undefined) throw needsShell(`sameview ${name}`);
    declare((await load()).declare, command);
    addFileOptions(command);
  }
}

/** Adds `--force`, which the host acts on, and `--strict`, which `respond` acts on. */
function addFileOptions(command: Command): void {
  const writes = command.options.some(({ long }) => long === '--output' || long === '--result');
  if (writes) command.option('--force', 'also overwrite an input, or a file that is read-only');
  const reads = command.registeredArguments.some((it) => /file|folder/.test(it.name()));
  if (reads) command.option('--strict', 'read files to the letter, not as their writer meant them');
  for (const it of command.commands) addFileOptions(it as Command);
}
