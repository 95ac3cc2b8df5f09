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

/** The "Examples" section of a command's help, or an empty string if it has none. */
export function examplesSection(command: object): string {
  const entries = (EXAMPLES.get(command) ?? []).map(
    ([purpose, commandLine]) => `  # ${purpose}\n  sameview ${commandLine}\n`,
  );
  return entries.length === 0 ? '' : `Examples:\n${entries.join('\n')}\n`;
}
