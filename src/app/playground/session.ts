import { packText, unpackText } from '../../explorer/editor/packed-text.js';
import {
  type MarkedSession,
  type Session,
  sessionIn,
} from '../../explorer/editor/store/session.js';
import { commandsOf, lineOf } from '../../scenario/command-line.js';
import { type FileType, typeOf } from './files/file-type.js';

export type { Session };

/** A session, and what its document records about the files. A link has no such records. */
export interface DocumentVersion extends MarkedSession {
  /** A file's ID is its name, unless it is listed here. It keeps its ID when it is renamed. */
  readonly ids?: Readonly<Record<string, string>>;
  /** The files that a command has written, and that the user has not edited since. */
  readonly generated?: readonly string[];
  /** The files that a command has written, even if they were edited since. */
  readonly written?: readonly string[];
  /** Set while the command's output is only added on request, as for a half-typed line. */
  readonly holdsOutput?: boolean;
  /** The files that the key and the grading of each downloaded worksheet need. */
  readonly handedOut?: readonly NamedText[];
}

export type NamedText = readonly [name: string, text: string];

/** A named session to start from. */
export interface Example extends Session {
  readonly name: string;
}

/** What a link contains. */
export interface LinkedSession extends Session {
  /** The file to show. By default, it is the main file. */
  readonly shown?: string | undefined;
}

/** The URL fragment that restores a session. */
export function formatSession({ line, files, shown }: LinkedSession): string {
  return packText(JSON.stringify({ line, files, shown }));
}

/** Parses the output of `formatSession`. Returns undefined for anything else. */
export function parseSession(address: string): LinkedSession | undefined {
  try {
    const value = JSON.parse(unpackText(address) ?? '');
    const session = sessionIn(value);
    return session && typeof value.shown === 'string'
      ? { ...session, shown: value.shown }
      : session;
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

/** The type of a session's file. Undefined if it has none, or if there is no such text file. */
export function typeIn({ files }: Session, name: string): FileType | undefined {
  const text = files[name];
  return typeof text === 'string' ? typeOf(name, text) : undefined;
}

/** The names of a session's assignments, which are recognised by their content alone. */
export function assignmentsIn({ files }: Session): readonly string[] {
  const known = ASSIGNMENTS.get(files);
  if (known) return known;

  const names = Object.entries(files)
    .filter(([, text]) => typeof text === 'string' && typeOf('', text) === 'assignment')
    .map(([name]) => name);
  ASSIGNMENTS.set(files, names);
  return names;
}

/** Every keystroke asks about all versions of the document. */
const ASSIGNMENTS = new WeakMap<Session['files'], readonly string[]>();

/** Whether the command line names a file as an input. */
export function isInLine({ line }: Session, name: string): boolean {
  return commandsOf(line).some((words) =>
    words.some((word, i) => pathIn(word) === name && !/^(?:-o|--output)$/.test(words[i - 1] ?? '')),
  );
}

/** Names what the command line is about: its files, or else its words before the first option. */
export function subjectOf(session: Session): string {
  const files = Object.keys(session.files).filter((name) => isInLine(session, name));
  if (files.length > 0) return files.join(', ');
  const [words = []] = commandsOf(session.line);
  const firstOption = words.findIndex((word) => word.startsWith('-'));
  return words.slice(0, firstOption > 0 ? firstOption : undefined).join(' ') || 'command line';
}

/** Identifies a file in all versions of its document. */
export function idOf({ ids = {} }: DocumentVersion, name: string): string {
  return (Object.hasOwn(ids, name) && ids[name]) || name;
}

/** Those of the named files that have the user's own text, and so are not replaced unasked. */
export function editedAmong(
  { files, generated = [] }: DocumentVersion,
  names: readonly string[],
): readonly string[] {
  return names.filter((name) => Object.hasOwn(files, name) && !generated.includes(name));
}

/** Adds or replaces files with the user's own texts. */
export function withEdited(session: DocumentVersion, files: Session['files']): DocumentVersion {
  const generated = session.generated?.filter((name) => !Object.hasOwn(files, name)) ?? [];
  return { ...session, files: { ...session.files, ...files }, generated };
}

/** Removes a file. If the command line writes it, it comes back only on request. */
export function withoutFile(session: DocumentVersion, removed: string): DocumentVersion {
  const files = Object.entries(session.files).filter(([name]) => name !== removed);
  const handedOut = session.handedOut?.filter(([, text]) => text !== session.files[removed]) ?? [];
  return { ...session, files: Object.fromEntries(files), holdsOutput: true, handedOut };
}

/** Renames a file, in the command line too. */
export function withRenamed(session: DocumentVersion, from: string, to: string): DocumentVersion {
  const renamed = (word: string): string =>
    pathIn(word) === from ? word.replace(from, () => to) : word;
  const files = Object.entries(session.files).map(([name, it]) => [name === from ? to : name, it]);
  const others = session.generated?.filter((name) => name !== from && name !== to) ?? [];
  return {
    ...session,
    line: lineOf(commandsOf(session.line).map((words) => words.map(renamed))),
    files: Object.fromEntries(files),
    ids: { ...session.ids, [to]: idOf(session, from) },
    generated: session.generated?.includes(from) ? [...others, to] : others,
  };
}

/** The file in a word such as `./mine.py#Process`. */
export function pathIn(word: string): string {
  return word.replace(/^\.\/|#\w+$/g, '');
}
