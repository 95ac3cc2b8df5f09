import { packText, unpackText } from '../../explorer/editor/packed-text.js';
import { type Session, sessionIn } from '../../explorer/editor/store/session.js';
import { commandsOf, lineOf } from '../../scenario/command-line.js';

export type { Session };

/** A named session to start from. */
export interface Example extends Session {
  readonly name: string;
}

/** The URL fragment that restores a session. */
export function formatSession({ line, files }: Session): string {
  return packText(JSON.stringify({ line, files }));
}

/** Parses the output of `formatSession`. Returns undefined for anything else. */
export function parseSession(address: string): Session | undefined {
  try {
    return sessionIn(JSON.parse(unpackText(address) ?? ''));
  } catch {
    return undefined;
  }
}

/** The names of the files that can be edited. */
export function textFiles({ files }: Session): readonly string[] {
  return Object.keys(files).filter((name) => typeof files[name] === 'string');
}

/** The file that the command line is about. */
export function mainFile(session: Session): string | undefined {
  const names = textFiles(session);
  return names.find((name) => isInLine(session, name)) ?? names[0];
}

/** Whether the command line names a file. */
export function isInLine({ line }: Session, name: string): boolean {
  return commandsOf(line).some((words) => words.some((word) => pathIn(word) === name));
}

/** Renames a file, in the command line too. */
export function withRenamed(session: Session, from: string, to: string): Session {
  const renamed = (word: string): string =>
    pathIn(word) === from ? word.replace(from, () => to) : word;
  const files = Object.entries(session.files).map(([name, it]) => [name === from ? to : name, it]);
  return {
    line: lineOf(commandsOf(session.line).map((words) => words.map(renamed))),
    files: Object.fromEntries(files),
  };
}

/** The file in a word such as `./mine.py#Process`. */
function pathIn(word: string): string {
  return word.replace(/^\.\/|#\w+$/g, '');
}
