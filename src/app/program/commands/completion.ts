import { Argument } from '@commander-js/extra-typings';
import type { Declare } from '../../../commands/framework/declare/declaration.js';
import { type HelpExample, withExamples } from '../../../commands/framework/declare/examples.js';
import { NO_RESULT } from '../../../commands/framework/declare/result.js';
import { SCRIPTS, SHELLS, type Shell, suggestionLine } from './completion/shell.js';
import { suggestions } from './completion/suggest.js';

const HELP = `
To enable completion permanently:
  bash  echo 'source <(sameview completion bash)' >> ~/.bashrc
  zsh   echo 'source <(sameview completion zsh)' >> ~/.zshrc   (after compinit)
  fish  sameview completion fish > ~/.config/fish/completions/sameview.fish

The scripts ask sameview for suggestions, so they never need updating.`;

const EXAMPLES: readonly HelpExample[] = [
  ['Print the script for bash', 'completion bash'],
  ['List the completions of a partial command line', 'completion zsh -- check --re'],
];

export const declare: Declare = (command, { files }, toAction) => {
  withExamples(command, EXAMPLES)
    .description(
      'Prints a shell script that completes commands, options, option values, and the names of ' +
        'algorithms and scenarios.',
    )
    .addArgument(new Argument('<shell>', 'your shell').choices(SHELLS))
    .argument('[word...]', 'a command line to complete, after -- and without "sameview"')
    .addHelpText('after', HELP)
    .action(
      toAction(NO_RESULT, async (shell, words) => {
        const text = words.length === 0 ? SCRIPTS[shell] : await suggestionsText(shell, words);
        return { outcome: 'holds', document: text };
      }),
    );

  async function suggestionsText(shell: Shell, words: readonly string[]): Promise<string> {
    const found = command.parent === null ? [] : await suggestions(command.parent, words, files);
    return found.map((it) => suggestionLine(it, shell)).join('');
  }
};
