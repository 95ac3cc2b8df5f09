import type { CommandError } from '../../commands/framework/command-error.js';
import { Interrupted } from '../../commands/framework/host/context.js';
import { reasonOf, unreadable, unwritable } from '../../commands/framework/host/files.js';
import { EXIT, type Exit } from '../../commands/framework/host/host.js';
import { resolveCommand } from '../../support/input/command-aliases.js';
import { COMMANDS } from '../program/command-list.js';
import { contextOf } from '../program/context.js';
import { type Responded, reportError, respond } from '../program/respond.js';
import { yieldToEventLoop } from './interrupts.js';
import { BrokenOutput, ClosedPipe, type Io } from './io.js';
import { shellHost } from './node-host.js';

/**
 * Runs a command line (without the program's name) and returns its exit code. Never throws.
 * @param onAnswer gets the answer after it has been written
 */
export async function run(
  typed: readonly string[],
  baseIo: Io,
  onAnswer?: (answered: Responded) => Promise<void>,
): Promise<Exit> {
  const argv = resolveCommand(typed);

  // A command that only produces output has nothing left to do once its pipe is closed.
  const io = onlyProduces(argv)
    ? { ...baseIo, signal: AbortSignal.any([baseIo.signal, baseIo.closed]) }
    : baseIo;
  const host = await shellHost(io, argv);

  try {
    const answered = await respond(argv, host);
    await onAnswer?.(answered);

    // An interrupt that arrived during the last step must still decide the exit code.
    await yieldToEventLoop();
    io.signal.throwIfAborted();
    return EXIT[answered.answer.outcome];
  } catch (error) {
    if (error instanceof ClosedPipe) {
      return EXIT.holds;
    }
    if (error instanceof Interrupted) {
      return EXIT.interrupted;
    }

    const systemError = commandErrorOf(error);
    if (systemError === undefined) {
      return reportBug(error, io);
    }
    const { answer } = await reportError(contextOf(host, argv), systemError);
    return EXIT[answer.outcome];
  }
}

function onlyProduces(argv: readonly string[]): boolean {
  const produces = COMMANDS.find(({ name }) => name === argv[0])?.produces;
  return produces === 'always' || (produces !== undefined && argv.includes(produces));
}

/** Recognises system failures, such as a full disk or a deleted working directory. */
function commandErrorOf(error: unknown): CommandError | undefined {
  if (error instanceof BrokenOutput) {
    return unwritable('standard output', reasonOf(error.cause));
  }
  const isFolderGone = error instanceof Error && 'syscall' in error && error.syscall === 'uv_cwd';
  return isFolderGone ? unreadable('the current folder', reasonOf(error)) : undefined;
}

async function reportBug(error: unknown, io: Io): Promise<Exit> {
  const message = error instanceof Error ? error.message : String(error);
  await io.stderr.write(`sameview: internal error (please report this bug): ${message}\n`);
  if (io.env['SAMEVIEW_DEBUG'] && error instanceof Error) {
    await io.stderr.write(`${error.stack}\n`);
  }
  return EXIT.bug;
}
