/* Other names for commands and options. They work everywhere, but the help does not list them. */

const COMMAND_ALIASES: ReadonlyMap<string, string> = new Map([
  ['validate', 'verify'],
  ['diagram', 'draw'],
  ['render', 'draw'],
  ['compare', 'similar'],
]);

/**
 * Replaces an alias of the command, also after `help`, with the command's name. Every way into the
 * program calls this first, so that no other code sees an alias.
 */
export function resolveCommand(argv: readonly string[]): readonly string[] {
  const position = argv[0] === 'help' ? 1 : 0;
  return argv.map((word, index) => (index === position ? commandNamed(word) : word));
}

/** Returns the command that a word is an alias for, or else the word itself. */
export function commandNamed(word: string): string {
  return COMMAND_ALIASES.get(word) ?? word;
}

/**
 * The alias of each short option that has one. These are declared as hidden options instead of
 * being replaced, because only the parser can tell an option from the value of another.
 */
export const OPTION_ALIASES: ReadonlyMap<string, string> = new Map([
  ['-n', '--n'],
  ['-f', '--f'],
]);

/** Returns the option that a word is an alias for, or else the word itself. */
export function optionNamed(word: string): string {
  return [...OPTION_ALIASES].find(([, alias]) => alias === word)?.[0] ?? word;
}
