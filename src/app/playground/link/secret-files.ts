import { normalize } from 'pathe';
import { commandsOf } from '../../../scenario/command-line.js';
import { assignmentsIn, type DocumentVersion, idOf } from '../session.js';

/*
 * A file is secret if its document has held an assignment along with it, or if `worksheet` or
 * `grade` has read or written it. The mark belongs to the file's ID, in all versions of the
 * document, so that no edit, rename or Undo takes it away.
 */

const TEACHING_COMMANDS: readonly string[] = ['worksheet', 'grade'];

/** The command in a line that handles keys or students' data, if there is one. */
export function teachingCommandIn(line: string): string | undefined {
  const names = commandsOf(line).map(([name = '']) => name);
  return names.find((name) => TEACHING_COMMANDS.includes(name));
}

export function isSecret(session: DocumentVersion, name: string): boolean {
  return session.secretIds?.includes(idOf(session, name)) ?? false;
}

/** Marks files as secret. Returns the same session if that changes nothing. */
export function withSecrets(session: DocumentVersion, names: readonly string[]): DocumentVersion {
  return withSecretIds(
    session,
    names.map((name) => idOf(session, name)),
  );
}

/**
 * Brings a session's marks up to date, before its command runs. Returns the same session if that
 * changes nothing. `versions` are all sessions of its document.
 */
export function withCurrentSecrets(
  session: DocumentVersion,
  versions: readonly DocumentVersion[],
): DocumentVersion {
  const marked = versions.flatMap(({ secretIds = [] }) => secretIds);
  const withAssignment = versions
    .filter((version) => assignmentsIn(version).length > 0)
    .flatMap((version) => Object.keys(version.files).map((name) => idOf(version, name)));
  const ids = [...marked, ...withAssignment, ...unrecordedSecretIds(versions)];
  return withSecrets(withSecretIds(session, ids), teachingArguments(session));
}

/** Gives new IDs to the files of an example, which replace those that had their names. */
export function withFreshIds(example: DocumentVersion): DocumentVersion {
  const ids = Object.keys(example.files).map((name) => [name, `${name}#${Date.now()}`]);
  return { ...example, ids: Object.fromEntries(ids) };
}

function withSecretIds(session: DocumentVersion, ids: readonly string[]): DocumentVersion {
  const secretIds = [...new Set([...(session.secretIds ?? []), ...ids])];
  return secretIds.length === session.secretIds?.length ? session : { ...session, secretIds };
}

/** Older releases kept no marks, so any file that they stored for teaching may be secret. */
function unrecordedSecretIds(versions: readonly DocumentVersion[]): readonly string[] {
  const unrecorded = versions.filter(({ secretIds }) => secretIds === undefined);
  const isForTeaching = unrecorded.some(
    (version) => teachingCommandIn(version.line) || assignmentsIn(version).length > 0,
  );
  return isForTeaching ? unrecorded.flatMap(({ files }) => Object.keys(files)) : [];
}

/** The files given to `worksheet` or `grade`, which may fail or be stopped before it reads them. */
function teachingArguments({ line, files }: DocumentVersion): readonly string[] {
  const isGiven = (name: string, [command = '', ...words]: readonly string[]): boolean =>
    TEACHING_COMMANDS.includes(command) &&
    words.some((word, index) => {
      const path = normalize(word.replace(/^--[\w-]+=/, '')).replace(/\/$/, '');
      const mayBeSubmissions = command === 'grade' && index > 0 && words[index - 1] !== '-o';
      return name === path || (mayBeSubmissions && (path === '.' || name.startsWith(`${path}/`)));
    });

  const commands = commandsOf(line);
  return Object.keys(files).filter((name) => commands.some((words) => isGiven(name, words)));
}
