import { commandsOf, lineOf } from '../../../scenario/command-line.js';
import type { DeclaredOptions } from '../options/declared.js';
import { optionValue, withOption } from '../options/option-words.js';
import { mainFile, pathIn, type Session, typeIn } from '../session.js';
import { commandFor } from './file-type.js';

/**
 * The session's command line with the file `name` in place of another one of its type, so that both
 * are checked in the same way. Undefined if the command line is about no such file.
 */
export function substitutedLine(session: Session, name: string): string | undefined {
  const [words = [], ...others] = commandsOf(session.line);
  const type = typeIn(session, name);
  const index = words.findIndex(
    (word, i) =>
      !/^(?:-o|--output|--rules)$/.test(words[i - 1] ?? '') &&
      typeIn(session, pathIn(word)) === type,
  );
  if (type === undefined || index < 0) return undefined;
  return lineOf([words.with(index, argumentFor(name)), ...others]);
}

/**
 * A new command line that checks the session's file `name`. The first of `earlier` that checks a
 * file of the same type provides the model and the problem, but no names.
 */
export function newLine(
  session: Session,
  name: string,
  earlier: readonly Session[],
  declared: DeclaredOptions,
): string {
  // For a file that nothing recognises, `check` says what it expected.
  const type = typeIn(session, name) ?? 'chain';
  const command = commandFor(type);
  const lastCommand = ({ line }: Session): readonly string[] => commandsOf(line).at(-1) ?? [];
  const similar = earlier.find(
    (it) => lastCommand(it)[0] === command[0] && typeIn(it, mainFile(it) ?? '') === type,
  );

  let words: readonly string[] = [...command, argumentFor(name)];
  for (const option of declared[command[0]!] ?? []) {
    words = withOption(words, option, similar && optionValue(lastCommand(similar), option));
  }
  return lineOf([words]);
}

export function argumentFor(name: string): string {
  return name.startsWith('-') ? `./${name}` : name;
}
