import { readableText } from '../../../support/input/bytes.js';
import { list } from '../../../support/text/list.js';
import { isSecret, teachingCommandIn, withSecrets } from '../link/secret-files.js';
import { type DocumentVersion, editedAmong, type NamedText } from '../session.js';
import { editorText, MAX_MEGABYTES } from '../source/opened-files.js';

/** The files that a command line has used. */
export interface FinishedRun {
  /** The files that it has written, by their paths. */
  readonly written?: ReadonlyMap<string, Uint8Array>;
  /** The document's files that it has read. */
  readonly reads?: readonly string[];
  /** The written tables that lack rows or edits of those that they replace. */
  readonly lossyTables?: readonly string[];
}

/** Documents and diagrams, which no command reads, and the copies that Undo makes unnecessary. */
const NEVER_READ =
  /\.(?:html?|svg|tex|tikz|md|mmd|mermaid|dot|gv|v|xml|zip)$|(?:^|\/)\.sameview-backups\//i;

/** The written files that a later command may read. */
export function readableFiles({ written = new Map() }: FinishedRun): NamedText[] {
  return [...written]
    .filter(([path]) => !NEVER_READ.test(path))
    .map(([path, bytes]) => [path.replace(/^\.\//, ''), editorText(readableText(bytes))]);
}

/** The written files that a later command may read, and that the session lacks in this version. */
export function newFiles(session: DocumentVersion, run: FinishedRun): NamedText[] {
  return readableFiles(run).filter(([name, text]) => session.files[name] !== text);
}

/** What can be done with the files that a command line has written. */
export type OutputPlan =
  | { readonly kind: 'too-large'; readonly reason: string }
  | {
      /** With `replace`, some of the user's work is overwritten, so the user has to agree first. */
      readonly kind: 'add' | 'replace';
      /** Says what adding the files does, as a button's label. */
      readonly action: string;
      readonly next: DocumentVersion;
    };

/**
 * Decides how written files join a session. They belong together, like a table and its record, so
 * all are added or none.
 */
export function planOutput(
  session: DocumentVersion,
  files: readonly NamedText[],
  { reads = [], lossyTables = [] }: FinishedRun,
): OutputPlan {
  const [tooLarge] = files.find(([, text]) => text.length > MAX_MEGABYTES * 1e6) ?? [];
  if (tooLarge !== undefined) {
    const reason =
      `Cannot add ${tooLarge} here, because it is larger than ${MAX_MEGABYTES} MB. ` +
      'You can download the output from the result.';
    return { kind: 'too-large', reason };
  }

  const names = files.map(([name]) => name);
  const { generated = [], written = [] } = session;
  const added: DocumentVersion = {
    ...session,
    files: { ...session.files, ...Object.fromEntries(files) },
    generated: [...new Set([...generated, ...names])],
    written: [...new Set([...written, ...names])],
    holdsOutput: false,
  };
  const isFromSecrets =
    teachingCommandIn(session.line) !== undefined || reads.some((name) => isSecret(session, name));
  const next = isFromSecrets ? withSecrets(added, names) : added;

  if (lossyTables.length > 0) {
    const action = `Replace ${list(lossyTables)}, and lose some of its rows or edits`;
    return { kind: 'replace', action, next };
  }
  const edited = editedAmong(session, names);
  return edited.length > 0
    ? { kind: 'replace', action: `Replace your version of ${list(edited)}`, next }
    : { kind: 'add', action: `Save ${list(names)} in this document`, next };
}
