/** One word of a command line, with its quotes, or what stands between two commands. */
const WORDS = /\||(?:'[^']*'|"[^"]*"|[^\s'"|])+/g;

/**
 * The words of each command of a pipeline, without the program's name. Quotes keep words together,
 * as in a shell; no other character has a special meaning.
 */
export function commandsOf(run: string): readonly (readonly string[])[] {
  const commands: string[][] = [[]];
  for (const [word] of run.matchAll(WORDS))
    if (word === '|') commands.push([]);
    else commands.at(-1)?.push(word.replace(/'([^']*)'|"([^"]*)"/g, '$1$2'));
  return commands.map((words) => (words[0] === 'sameview' ? words.slice(1) : words));
}

/** Why a command line cannot be run here: a shell would understand more. */
export function commandLineFault(run: string): string | undefined {
  const plain = run.replace(/'[^']*'|"[^"]*"/g, (quoted) => '_'.repeat(quoted.length));
  const [quote] = /['"]/.exec(plain) ?? [];
  if (quote !== undefined) return `the quote ${quote} is not closed`;
  const [sign] = /&&|\|\||>>|[<>;&`]|\$\(/.exec(plain) ?? [];
  if (sign !== undefined) return `${sign} is for a shell: here only quotes and | have a meaning`;
  return commandsOf(run).some((words) => words.length === 0)
    ? 'a command is missing beside |'
    : undefined;
}
