import { list } from '../../../support/text/list.js';
import { type DocumentVersion, formatSession } from '../session.js';
import { isSecret, teachingCommandIn } from './secret-files.js';

/** How far a command line has come, and which of the document's files it has read. */
export interface RunState {
  /** `pending` lasts until the command has accepted its arguments. `invalid` means it has not. */
  readonly phase: 'pending' | 'invalid' | 'running' | 'finished';
  readonly reads: readonly string[];
}

export type SharedLink =
  | { readonly kind: 'link'; readonly fragment: string; readonly contents: string }
  | { readonly kind: 'refused'; readonly reason: string };

/**
 * Makes a link with a session's command line and the files that it has read, or says why there is
 * none. The link opens on the file `shown` if it holds that file.
 */
export function linkTo(session: DocumentVersion, run: RunState, shown?: string): SharedLink {
  const files = Object.entries(session.files).filter(([name]) => run.reads.includes(name));
  const names = files.map(([name]) => name);
  const reason = reasonAgainst(session, run, names);
  if (reason !== undefined) return { kind: 'refused', reason: `No link was copied. ${reason}` };

  const fragment = formatSession({
    line: session.line,
    files: Object.fromEntries(files),
    shown: names.find((name) => name === shown),
  });
  const held = names.length > 0 ? list(['the command line', ...names]) : 'only the command line';
  const caveat = run.phase === 'running' ? UNFINISHED : '';
  return { kind: 'link', fragment, contents: `It contains ${held}.${caveat}` };
}

const UNFINISHED = ' The command has not finished, so it may need more files.';

function reasonAgainst(
  session: DocumentVersion,
  { phase }: RunState,
  names: readonly string[],
): string | undefined {
  const command = teachingCommandIn(session.line);
  if (command !== undefined) {
    return `A link to the ${command} command could give away the key or students’ data.`;
  }

  const secrets = names.filter((name) => isSecret(session, name));
  if (secrets.length > 0) {
    return (
      `The command reads ${list(secrets)}. Files that were in a document with an assignment, or ` +
      'were used with worksheet or grade, could give away the key or students’ data.'
    );
  }

  // A line that was not understood may be a mistyped `worksheet` with its seed and salt.
  if (phase === 'invalid') return 'Fix the error in the command line first.';
  if (phase === 'pending') return 'Let the command run first, to see which files it reads.';
  return undefined;
}
