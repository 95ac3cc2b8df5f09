import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { CommandError, usageError } from '../../commands/framework/command-error.js';
import { quotedFor } from '../../commands/framework/declare/examples.js';
import type { Context } from '../../commands/framework/host/context.js';
import type { CommandHost } from '../../commands/framework/host/host.js';
import { openFor } from '../../commands/framework/input/input.js';
import type { Answer } from '../../report/answer.js';
import { quote } from '../../support/text/json.js';
import { COMMANDS } from './command-list.js';
import type { ProgramContext } from './context.js';
import { GET_STARTED } from './help/help.js';
import { parseCommandLine } from './parse-command-line.js';
import { type Answers, runAction } from './run-action.js';
import type { UsageContext } from './usage/suggestion.js';

const FIRST_STEPS = `${GET_STARTED}\nRun "sameview --help" for a list of commands.\n`;

/**
 * Parses a command line, runs its command, and returns what to write. Help is an answer too.
 * @throws CommandError
 */
export async function dispatch(argv: readonly string[], context: ProgramContext): Promise<Answers> {
  const [first, second] = argv;
  if (first === undefined) {
    return programAnswer({ outcome: 'invalid', stderr: () => FIRST_STEPS });
  }
  if (first === 'help' && second === 'notation') {
    const { NOTATION_HELP } = await import('./help/notation-help.js');
    return programAnswer({ outcome: 'holds', document: forShell(context, NOTATION_HELP) });
  }
  if (first === 'version') {
    return parseAndRun(['--version'], context);
  }

  await assertNotFile(context, first);
  return parseAndRun(argv, context);
}

async function parseAndRun(argv: readonly string[], context: ProgramContext): Promise<Answers> {
  const hostCommands = context.printer.host.commands;
  const usage = usageContext(context, hostCommands);
  const parsed = await parseCommandLine(argv, usage, hostCommands);

  switch (parsed.kind) {
    case 'action': {
      const answers = await runAction(context, parsed.action).catch((error) =>
        throwExplained(error, parsed.culprit, usage),
      );
      await assertMeantAsInput(answers.main.answer, parsed.culprit, usage);
      return answers;
    }
    case 'error':
      return throwExplained(parsed.error, parsed.culprit, usage);
    case 'help': {
      const help = forShell(context, parsed.text);
      return programAnswer(
        parsed.isError
          ? { outcome: 'invalid', stderr: () => help }
          : { outcome: 'holds', document: help },
      );
    }
  }
}

/** Throws an error again, with a guess at what the user meant. */
async function throwExplained(
  error: unknown,
  culprit: CommandUnknownOpts,
  usage: UsageContext,
): Promise<never> {
  const { explainFailure } = await import('./usage/usage.js');
  throw await explainFailure(error, culprit, usage);
}

/** @throws CommandError if an input that has failed was meant as an option, as `n=4` is */
async function assertMeantAsInput(
  { inputError }: Answer,
  culprit: CommandUnknownOpts,
  usage: UsageContext,
): Promise<void> {
  if (inputError === undefined) {
    return;
  }
  const { explainFailure } = await import('./usage/usage.js');
  const guess = await explainFailure(inputError, culprit, usage);
  if (guess !== inputError && guess instanceof CommandError && guess.diagnostic.code === 'usage') {
    throw guess;
  }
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
