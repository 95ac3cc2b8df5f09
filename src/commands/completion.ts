import { Argument } from '@commander-js/extra-typings';
import { SCRIPTS, SHELLS, type Shell, suggestionLine } from './completion/shell.js';
import { suggestions } from './completion/suggest.js';
import type { Declare } from './framework/question.js';

const HELP = `
With words of a command line, it prints what can stand in the place of the last one. The scripts
ask for that, so they never need an update.

For good:
  bash  echo 'source <(sameview completion bash)' >> ~/.bashrc
  zsh   echo 'source <(sameview completion zsh)' >> ~/.zshrc      (after compinit)
  fish  sameview completion fish > ~/.config/fish/completions/sameview.fish

Examples:
  sameview completion bash
  sameview completion zsh -- check --re
`;

export const declare: Declare = (command, _, answering) => {
  command
    .description(
      'Prints a script with which a shell completes commands, options, their values, and the ' +
        'names of algorithms and scenarios.',
    )
    .addArgument(new Argument('<shell>', 'which shell').choices(SHELLS))
    .argument('[word...]', 'after --: the words of a command line, without "sameview"')
    .addHelpText('after', HELP)
    .action(
      answering((shell, words) => {
        const text = words.length === 0 ? SCRIPTS[shell] : suggested(shell, words);
        return { outcome: 'holds', document: text };
      }),
    );

  function suggested(shell: Shell, words: readonly string[]): string {
    const found = command.parent === null ? [] : suggestions(command.parent, words);
    return found.map((it) => suggestionLine(it, shell)).join('');
  }
};
