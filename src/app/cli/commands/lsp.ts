import { Readable, Writable } from 'node:stream';
import type { Declare } from '../../../commands/framework/declare/declaration.js';
import { type HelpExample, withExamples } from '../../../commands/framework/declare/examples.js';
import { withTable } from '../../../commands/framework/declare/option.js';
import type { OptionTable } from '../../../commands/framework/declare/option-spec.js';
import { NO_RESULT } from '../../../commands/framework/declare/result.js';
import { serve } from '../../language-server/server.js';
import type { Io } from '../io.js';

const HELP = `
Your editor starts this command. See docs/install.md in the manual
to set up VS Code, Neovim or Helix.`;

const EXAMPLES: readonly HelpExample[] = [
  ['The command to put in your editor settings', 'lsp'],
  ['The same, for editors that always pass a transport', 'lsp --stdio'],
];

const OPTIONS = {
  stdio: {
    flags: '--stdio',
    description: 'accepted for compatibility; has no effect',
    group: 'other',
  },
  // The protocol library reads this option itself.
  clientProcessId: {
    flags: '--clientProcessId <id>',
    description: 'exit when the process with this ID exits',
    group: 'other',
  },
} as const satisfies OptionTable;

export const declareLsp =
  (io: Io): Declare =>
  (command, _, toAction) => {
    withTable(withExamples(command, EXAMPLES), OPTIONS)
      .description(
        'Starts a language server for chains, proofs and runs on standard input and output. It ' +
          'reports errors as you type, shows views on hover, completes witnesses and fixes links.',
      )
      .addHelpText('after', HELP)
      .action(
        toAction(NO_RESULT, async () => {
          const output = new Writable({
            write: (chunk, _, next) => void io.stdout.write(chunk).then(() => next(), next),
          });
          const isOver = await serve(Readable.from(io.stdin), output);
          return { outcome: isOver ? 'holds' : 'fails' };
        }),
      );
  };
