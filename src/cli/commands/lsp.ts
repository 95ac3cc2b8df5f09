import { Readable, Writable } from 'node:stream';
import type { Declare } from '../../commands/framework/question.js';
import { serve } from '../../language-server/server.js';
import type { Io } from '../io.js';

const HELP = `
Editors start it themselves. The page on editors in the documentation says how to tell VS Code,
Neovim and Helix.
`;

export const question =
  (io: Io): Declare =>
  (command, _, answering) => {
    command
      .description(
        'Helps an editor with chains, proofs and runs, in the Language Server Protocol on ' +
          'standard input and output: says what is wrong as you type, shows what a process sees ' +
          'and who can tell two executions apart, completes witnesses, and repairs links.',
      )
      .option('--stdio', 'what some editors add; it changes nothing')
      // The package that speaks the protocol looks for this option itself.
      .option('--clientProcessId <id>', "the editor's process: the server ends when that has ended")
      .addHelpText('after', HELP)
      .action(
        answering(async () => {
          const output = new Writable({
            write: (chunk, _, next) => void io.stdout.write(chunk).then(() => next(), next),
          });
          const isOver = await serve(Readable.from(io.stdin), output);
          return { outcome: isOver ? 'holds' : 'fails' };
        }),
      );
  };
