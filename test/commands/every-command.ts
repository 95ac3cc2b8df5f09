import { Command, type CommandUnknownOpts } from '@commander-js/extra-typings';
import { shellHost } from '../../src/app/cli/node-host.js';
import { COMMANDS } from '../../src/app/program/command-list.js';
import { contextOf } from '../../src/app/program/context.js';
import { declareProgram } from '../../src/app/program/declare-program.js';
import { testIo } from '../io.js';

/** Every command and subcommand that can run, by a name such as "recover cut". */
export async function everyCommand(): Promise<ReadonlyMap<string, CommandUnknownOpts>> {
  const [program, host] = [new Command(), await shellHost(testIo())];
  await declareProgram(
    program,
    COMMANDS.map((it) => it.name),
    host.commands,
    (declare, command) => declare(command, contextOf(host), () => async () => undefined),
  );
  return new Map(
    program.commands.flatMap((command): [string, CommandUnknownOpts][] =>
      command.commands.length === 0
        ? [[command.name(), command]]
        : command.commands.map((it) => [`${command.name()} ${it.name()}`, it]),
    ),
  );
}
