import type { EventEmitter } from 'node:events';
import { type CommandUnknownOpts, Help, type HelpConfiguration } from '@commander-js/extra-typings';
import { examplesSection } from '../../../commands/framework/declare/examples.js';
import { traitsOf } from '../../../commands/framework/declare/option.js';
import { GROUPS } from '../../../commands/framework/declare/option-traits.js';

/** Opens `sameview`, `-h` and `--help`. */
export const GET_STARTED = `Check a proof:
  sameview generate -n 3 -f 1 -o proof.chain
  sameview check proof.chain
  sameview verify proof.chain -n 3 -f 1
Draw an assignment:
  sameview draw proof.chain --blank-witnesses -o question.svg
Check scenarios in CI:
  sameview scenarios slides
`;

const { prototype: standard } = Help;

/** The number of examples that `-h` shows. */
const SHORT_EXAMPLES = 3;

/** How every help page is laid out: examples first, then subcommands or grouped options. */
export const HELP_LAYOUT: HelpConfiguration = {
  formatHelp(command: CommandUnknownOpts, help: Help): string {
    const opening = command.parent === null ? `${GET_STARTED}\n` : '';
    const text = standard.formatHelp
      .call(help, command, help)
      .replace(/^(?=[A-Z].*:\n {2})/m, () => examplesSection(command));
    if (command.commands.length === 0) return text;
    // Commander lists options before subcommands, but the subcommands matter more.
    return opening + text.replace(/^(Options:\n(?: .*\n)+)\n([\s\S]*)/m, '$2\n$1');
  },
  groupItems: (all, visible, groupOf) => inHelpOrder(standard.groupItems(all, visible, groupOf)),
  subcommandTerm: (command) => command.name(),
  optionDescription: (option) =>
    standard
      .optionDescription(option)
      .replace(/\(choices: .*\)$/, (it) => it.replaceAll('"', '').replace(', default', '; default'))
      .replace(/(\(default: [^()]*)\) \(choices: /, '$1; choices: '),
};

/** Makes a command's help fit one screen: its purpose, a few examples and its common options. */
export function useShortHelp(command: CommandUnknownOpts, manual = "sameview's folder docs"): void {
  for (const subcommand of command.commands) useShortHelp(subcommand);
  // The notes that a command adds after its options are left to --help.
  (command as unknown as EventEmitter).removeAllListeners('afterHelp');
  command.configureHelp({
    ...HELP_LAYOUT,
    formatHelp: command.parent ? shortHelp : (program) => mainSummary(program, manual),
  });
}

function mainSummary(program: CommandUnknownOpts, manual: string): string {
  const others = program.commands
    .map((command) => command.name())
    .filter((name) => !GET_STARTED.includes(`sameview ${name} `));
  return `${GET_STARTED}
Usage: sameview [options] [command]

Generates, checks and draws the proof that consensus needs f+1 rounds.

${new Help().boxWrap(`Other commands: ${others.join(', ')}`, 80)}

Run "sameview COMMAND -h" for its options, "sameview help notation" for the
notation, or "sameview --help" for the full help.
The manual is in ${manual}
`;
}

function shortHelp(command: CommandUnknownOpts, help: Help): string {
  const section = (heading: string, items: readonly (readonly [string, string])[]): string => {
    const width = Math.max(0, ...items.map(([term]) => term.length));
    const lines = items.map(([term, text]) => `${help.formatItem(term, width, text, help)}\n`);
    return items.length === 0 ? '' : `${heading}:\n${lines.join('')}\n`;
  };
  const options = command.options.filter((it) => !it.hidden && isCommon(command, it));
  const summary = command.summary() || command.description();
  const purpose = summary.replace(/^./, (it) => it.toUpperCase()).replace(/\.?$/, '.');
  const path = help.commandUsage(command).replace(/ [[<(].*/, '');
  return [
    `Usage: ${help.commandUsage(command)}\n\n`,
    `${help.boxWrap(purpose, help.helpWidth ?? 80)}\n\n`,
    examplesSection(command, SHORT_EXAMPLES),
    section(
      'Commands',
      command.commands.map((it) => [it.name(), help.subcommandDescription(it)]),
    ),
    section(
      'Arguments',
      command.registeredArguments.map((it) => [it.name(), help.argumentDescription(it)]),
    ),
    section(
      'Common options',
      options.map((it) => [it.flags, help.optionDescription(it)]),
    ),
    `Run "${path} --help" for the full help.\n`,
  ].join('');
}

/** A help page with fewer options than this is easier to read as one list. */
const MIN_GROUPED = 7;

/** Puts each option under its heading. */
export function groupOptions({ options }: CommandUnknownOpts): void {
  if (options.length < MIN_GROUPED) return;
  for (const option of options) {
    const { group = 'other' } = traitsOf(option);
    if (group !== 'other') option.helpGroup(GROUPS[group]);
  }
}

/** Commander's default group, which has --help, comes last. */
function inHelpOrder<Item>(groups: Map<string, Item>): Map<string, Item> {
  const known = Object.values(GROUPS).filter((heading) => groups.has(heading));
  if (known.length === 0) return groups;
  const entries = known.map((heading) => [heading, groups.get(heading)!] as const);
  return new Map([...entries, [GROUPS.other, groups.get('Options:')!]]);
}

/** Whether `-h` lists an option. A command with few options lists them all. */
function isCommon(command: CommandUnknownOpts, option: object): boolean {
  const { common = [] } = traitsOf(option);
  return command.options.length < MIN_GROUPED || common === true || common.includes(command.name());
}
