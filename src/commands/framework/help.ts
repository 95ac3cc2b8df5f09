import { type CommandUnknownOpts, Help, type HelpConfiguration } from '@commander-js/extra-typings';
import { examplesSection } from './examples.js';
import { inHelpOrder } from './option-groups.js';

/** Opens the main help, and is printed when no command is given. */
export const GET_STARTED = `Get started:
  sameview lesson                           learn the proof in your browser
  sameview generate -n 3 -f 1               prove that one round is not enough
  sameview refute floodset -n 4 -f 2 -r 2   watch FloodSet fail in two rounds
`;

const { prototype: standard } = Help;

/** How every help page is laid out: examples first, then subcommands or grouped options. */
export const HELP_LAYOUT: HelpConfiguration = {
  formatHelp(command: CommandUnknownOpts, help: Help): string {
    const examples = command.parent === null ? `${GET_STARTED}\n` : examplesSection(command);
    const text = standard.formatHelp
      .call(help, command, help)
      .replace(/^(?=[A-Z].*:\n {2})/m, () => examples);
    if (command.commands.length === 0) return text;
    // Commander lists options before subcommands, but the subcommands matter more.
    return text.replace(/^(Options:\n(?: .*\n)+)\n([\s\S]*)/m, '$2\n$1');
  },
  groupItems: (all, visible, groupOf) => inHelpOrder(standard.groupItems(all, visible, groupOf)),
  subcommandTerm: (command) => command.name(),
  optionDescription: (option) =>
    standard
      .optionDescription(option)
      .replace(/\(choices: .*\)$/, (it) => it.replaceAll('"', '').replace(', default', '; default'))
      .replace(/(\(default: [^()]*)\) \(choices: /, '$1; choices: '),
};
