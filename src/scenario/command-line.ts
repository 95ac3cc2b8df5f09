import { resolveCommand } from '../support/input/command-aliases.js';

/** Matches a pipe, or one word of a command line including its quotes. */
const WORDS = /\||(?:'[^']*'|"[^"]*"|[^\s'"|])+/g;

/**
 * The words of each command of a pipeline, without the program's name and with the command's alias
 * resolved. Quotes keep words together, as in a shell; no other character has a special meaning.
 */
export function commandsOf(run: string): readonly (readonly string[])[] {
  const commands: string[][] = [[]];
  for (const [word] of run.matchAll(WORDS))
    if (word === '|') commands.push([]);
    else commands.at(-1)?.push(word.replace(/'([^']*)'|"([^"]*)"/g, '$1$2'));
  return commands.map(withoutProgram).map(resolveCommand);
}

/** Removes `sameview` or `npx sameview` from the start of a command. */
function withoutProgram(words: readonly string[]): readonly string[] {
  const [program = ''] = /^(?:npx (?:--yes |-y )?)?sameview(?= |$)/.exec(words.join(' ')) ?? [];
  return program === '' ? words : words.slice(program.split(' ').length);
}

/** The inverse of `commandsOf`. */
export function lineOf(commands: readonly (readonly string[])[]): string {
  const quoted = (word: string): string =>
    /^[^\s'"|<>;&`$]+$/.test(word) ? word : `'${word.replaceAll("'", `'"'"'`)}'`;
  return commands.map((words) => words.map(quoted).join(' ')).join(' | ');
}

/** Explains why a command line is malformed or needs a real shell. Undefined if it is fine. */
export function commandLineFault(run: string): string | undefined {
  const plain = run.replace(/'[^']*'|"[^"]*"/g, (quoted) => '_'.repeat(quoted.length));
  const [quote] = /['"]/.exec(plain) ?? [];
  if (quote !== undefined) return `unclosed quote ${quote}`;
  const [operator] = /&&|\|\||>>|[<>;&`]|\$\(/.exec(plain) ?? [];
  if (operator !== undefined)
    return `unsupported shell syntax ${operator} (only quotes and | are supported)`;
  return commandsOf(run).some((words) => words.length === 0)
    ? 'missing command before or after |'
    : undefined;
}

/** Spells a path so that a command does not take it for an option. */
export function asOperand(path: string): string {
  return path.startsWith('-') ? `./${path}` : path;
}
