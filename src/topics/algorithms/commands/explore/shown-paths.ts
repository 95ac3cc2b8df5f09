import { basename, isAbsolute, relative, resolve } from 'node:path';
import { commandOf } from '../../isolation/load/modules.js';

/* A page is handed out, so the command that it shows names no folder of its author's machine. */

/** A word of a command line, or the value of an option such as `--lib=/opt/x`. */
const WORD = /"[^"]*"|'[^']*'|[^\s"'=]+/g;

/** Returns the reference to an algorithm, with each of its paths as `shownPath` gives it. */
export function shownReference(reference: string, directory: string): string {
  const command = commandOf(reference);
  if (command === undefined) {
    return shownPath(reference, directory);
  }

  const shown = command.replace(WORD, (word) => {
    const quote = /^["']/.exec(word)?.[0] ?? '';
    const text = word.slice(quote.length, word.length - quote.length);
    return `${quote}${shownPath(text, directory)}${quote}`;
  });
  return reference.slice(0, reference.length - command.length) + shown;
}

/** A path in the working folder starts there. Any other is shortened to its file name. */
export function shownPath(path: string, directory: string): string {
  const inside = relative(directory, resolve(directory, path));
  if (inside.startsWith('..') || isAbsolute(inside)) {
    return basename(path);
  }
  return isAbsolute(path) ? inside || '.' : path;
}
