import { Command, type CommandUnknownOpts } from '@commander-js/extra-typings';
import { nodeIo } from '../../src/app/cli/io.js';
import { shellHost } from '../../src/app/cli/node-host.js';
import { COMMANDS } from '../../src/app/program/command-list.js';
import { contextOf } from '../../src/app/program/context.js';
import { declareProgram } from '../../src/app/program/declare-program.js';

/** The program with the arguments and options of every command, for generating documentation. */
export async function declaredProgram(): Promise<CommandUnknownOpts> {
  const program = new Command('sameview');
  const names = COMMANDS.map(({ name }) => name);
  const host = await shellHost(nodeIo());
  await declareProgram(program, names, host.commands, (question, command) =>
    question(command, contextOf(host), () => async () => undefined),
  );
  return program;
}

/** Everything that `--help` prints for a command, at a width of 80 columns. */
export function helpOf(command: CommandUnknownOpts): string {
  let help = '';
  const writeOut = (part: string): void => {
    help += part;
  };
  command.configureOutput({ writeOut, getOutHelpWidth: () => 80 }).outputHelp();
  return help;
}
