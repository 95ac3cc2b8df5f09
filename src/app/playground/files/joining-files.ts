import { lineOf } from '../../../scenario/command-line.js';
import { list } from '../../../support/text/list.js';
import { assignmentsIn, isInLine, type Session } from '../session.js';

/** The folder that `worksheet` names in the `grade` command that it suggests. */
export const SUBMISSIONS = 'submissions/';

/** A notice gives only the number of files if there are more than this. */
const MAX_NAMED = 4;

/**
 * Names the files that join a document. If there is an assignment, they are its submissions, except
 * for assignments, tables and the files that the document already knows by name.
 */
export function placedFiles(session: Session, files: Session['files']): Session['files'] {
  const assignments = assignmentsIn({ line: '', files });
  if (assignments.length === 0 && assignmentsIn(session).length === 0) return files;

  const isSubmission = (name: string): boolean =>
    !name.startsWith(SUBMISSIONS) &&
    !assignments.includes(name) &&
    !/\.csv$/i.test(name) &&
    !isInLine(session, name) &&
    !Object.hasOwn(session.files, name);
  const placed = Object.entries(files).map(([name, text]) => [
    isSubmission(name) ? SUBMISSIONS + name : name,
    text,
  ]);
  return Object.fromEntries(placed);
}

/** Says what happens when the files `names` join a document, and how to use them. */
export function joiningNews(session: Session, names: readonly string[]): string {
  const replaced = names.filter((name) => Object.hasOwn(session.files, name));
  const added = names.filter((name) => !replaced.includes(name));
  return [
    replaced.length > 0 && `Replaced ${fileList(replaced)}.`,
    added.length > 0 && `Added ${fileList(added)} to this document.`,
    added.length > 0 && adviceOn(session, added),
  ]
    .filter((sentence) => sentence)
    .join(' ');
}

export function fileList(names: readonly string[]): string {
  return names.length > MAX_NAMED ? `${names.length} files` : list(names);
}

function adviceOn(session: Session, added: readonly string[]): string | undefined {
  const assignments = assignmentsIn(session);
  if (assignments.length === 0) {
    return added.some((name) => isInLine(session, name))
      ? undefined
      : 'To use a file whose format is not recognised, name it in the command line.';
  }

  if (!added.some((name) => name.startsWith(SUBMISSIONS))) return undefined;
  const lines = assignments.map((name) =>
    lineOf([['grade', name, 'submissions', '-o', 'grades.csv']]),
  );
  return lines.length === 1
    ? `To grade the submissions, run: ${lines[0]}`
    : ['To grade the submissions, run the command for their assignment:', ...lines].join('\n');
}
