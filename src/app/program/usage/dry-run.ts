import { Command, CommanderError, type CommandUnknownOpts } from '@commander-js/extra-typings';
import { CommandError } from '../../../commands/framework/command-error.js';
import { checkOptions } from '../../../commands/framework/declare/check-options.js';
import type { Context } from '../../../commands/framework/host/context.js';
import type { CommandHost } from '../../../commands/framework/host/host.js';
import { checkExtension } from '../../../commands/options/output.js';
import { commandsToLoad, declareProgram, withDescendants } from '../declare-program.js';
import { guardOptionValues } from '../option-values.js';
import { overwritesOther } from './overwrite.js';

const ignore = async (): Promise<void> => undefined;

/** Returns a command line's arguments without running it, or undefined if it is no safe hint. */
export async function dryRun(
  argv: readonly string[],
  context: Context,
  hostCommands: CommandHost['commands'],
): Promise<readonly string[] | undefined> {
  if (argv.join(' ') === 'help notation') {
    return [];
  }

  const program = new Command()
    .exitOverride()
    .configureOutput({ writeOut: ignore, writeErr: ignore });
  let operands: readonly string[] | undefined;
  const action = async (...parsed: readonly unknown[]): Promise<void> => {
    operands = await safeOperands(parsed.at(-1) as CommandUnknownOpts, context);
  };

  try {
    await declareProgram(program, commandsToLoad(argv), hostCommands, (declare, command) =>
      declare(command, context, () => action),
    );
    for (const command of withDescendants(program)) {
      guardOptionValues(command, { argv });
    }
    await program.parseAsync(argv, { from: 'user' });
    return operands;
  } catch (error) {
    if (error instanceof CommanderError) {
      return error.exitCode === 0 ? [] : undefined;
    }
    if (error instanceof CommandError) {
      return undefined;
    }
    throw error;
  }
}

const FLAG = /^--?[a-z]/;

async function safeOperands(
  command: CommandUnknownOpts,
  context: Context,
): Promise<readonly string[] | undefined> {
  const rules = await checkOptions(command, context.files);
  if (command.name() === 'explore' && !rules.isGiven('--algorithm') && !rules.isGiven('--exec')) {
    rules.assertApplicable('proofPage');
  }
  await checkExtension({ ...context, note: ignore }, command);

  // An option that lacks its value takes the next option instead.
  const lacksValue = Object.values(command.opts()).some(
    (value) => typeof value === 'string' && FLAG.test(value),
  );
  return lacksValue || (await overwritesOther(command, context)) ? undefined : command.args;
}
