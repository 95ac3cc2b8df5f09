import { readableText } from '../../../support/input/bytes.js';
import type { Session } from '../session.js';
import { editorText, MAX_MEGABYTES } from '../source/opened-files.js';

/** The files that a command line has written, by their paths. */
export type WrittenFiles = ReadonlyMap<string, Uint8Array>;

/** Documents and diagrams, which no command reads, and the copies that Undo makes unnecessary. */
const NEVER_READ =
  /\.(?:html?|svg|tex|tikz|md|mmd|mermaid|dot|gv|v|xml|zip)$|(?:^|\/)\.sameview-backups\//i;

/** The written files that a later command may read, and that the session lacks in this version. */
export function newFiles(session: Session, written: WrittenFiles = new Map()): [string, string][] {
  return [...written]
    .filter(([path]) => !NEVER_READ.test(path))
    .map(([path, bytes]): [string, string] => [
      path.replace(/^\.\//, ''),
      editorText(readableText(bytes)),
    ])
    .filter(([name, text]) => session.files[name] !== text);
}

/**
 * Adds the files that the session's command line has written, or says why it cannot. They belong
 * together, like a table and its record, so all are added or none.
 * @param before the session that the user has just changed into this one. Without such a change,
 * or if it was an edit of a written file, replacing a file would undo the user's work.
 */
export function withNewFiles(
  session: Session,
  files: readonly (readonly [name: string, text: string])[],
  before: Session | undefined,
): Session | string {
  const advice = 'You can download the output from the result.';
  for (const [name, text] of files) {
    if (text.length > MAX_MEGABYTES * 1e6) {
      return `Cannot add ${name} here, because it is larger than ${MAX_MEGABYTES} MB. ${advice}`;
    }
    if (Object.hasOwn(session.files, name) && before?.files[name] !== session.files[name]) {
      return `Kept your version of ${name}, although the command wrote another one. ${advice}`;
    }
  }
  return { line: session.line, files: { ...session.files, ...Object.fromEntries(files) } };
}
