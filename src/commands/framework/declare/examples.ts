import { shellWord, type UserShell } from '../../../support/text/shell.js';

/** What a command line does, and the command line without the leading `sameview`. */
export type HelpExample = readonly [purpose: string, commandLine: string];

const EXAMPLES = new WeakMap<object, readonly HelpExample[]>();

/** Sets the examples that a command's help shows first. Returns the command, for chaining. */
export function withExamples<Command extends object>(
  command: Command,
  examples: readonly HelpExample[],
): Command {
  EXAMPLES.set(command, examples);
  return command;
}

/** The examples of a command, in the order in which its help shows them. */
export function examplesOf(command: object): readonly HelpExample[] {
  return EXAMPLES.get(command) ?? [];
}

/** The "Examples" section of a command's help, or an empty string if it has none. */
export function examplesSection(command: object, limit?: number): string {
  const entries = examplesOf(command)
    .slice(0, limit)
    .map(([purpose, commandLine]) => `  # ${purpose}\n  sameview ${commandLine}\n`);
  return entries.length === 0 ? '' : `Examples:\n${entries.join('\n')}\n`;
}

/**
 * Examples are written for a POSIX shell. This quotes the words that differ on Windows, where
 * cmd.exe has no single quotes, and PowerShell interprets commas and `--` itself.
 */
export function quotedFor(shell: UserShell | undefined, example: string): string {
  if (shell === undefined || shell === 'posix') return example;
  return example.replace(
    /'([^']*)'|"([^"]*)"|\S+,\S+|--(?= )/g,
    (plain, single?: string, double?: string) => shellWord(single ?? double ?? plain, shell),
  );
}
