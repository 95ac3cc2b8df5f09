import { lineOf } from '../../../scenario/command-line.js';
import { list } from '../../../support/text/list.js';
import {
  assignmentsIn,
  type DocumentVersion,
  editedAmong,
  isInLine,
  type Session,
  withEdited,
} from '../session.js';
import type { OpenedFiles } from '../source/opened-files.js';
import { argumentFor } from './checking-line.js';

/** A notice gives only the number of files if there are more than this. */
const MAX_NAMED = 4;

/** What happens if opened files join a document. */
export interface JoinPlan {
  readonly next: DocumentVersion;
  /** Says what has happened, and how to use the files. */
  readonly news: string;
  /** Set if the user has to agree first. It is the label of the button for that. */
  readonly action: string | undefined;
}

export function planJoin(session: DocumentVersion, { files, folder }: OpenedFiles): JoinPlan {
  return folder === undefined ? joinFiles(session, files) : joinFolder(session, files, folder);
}

function joinFiles(session: DocumentVersion, files: Session['files']): JoinPlan {
  const names = Object.keys(files);
  const replaced = names.filter((name) => Object.hasOwn(session.files, name));
  const added = names.filter((name) => !replaced.includes(name));
  const advice =
    assignmentsIn(session).length > 0
      ? 'The command “grade” needs a folder, so choose Open folder for submissions.'
      : 'To use a file whose format is not recognised, name it in the command line.';
  const sentences = [
    replaced.length > 0 && `Replaced ${fileList(replaced)}.`,
    added.length > 0 && `Added ${fileList(added)} to this document.`,
    added.length > 0 && !added.some((name) => isInLine(session, name)) && advice,
  ];

  const changed = names.filter((name) => String(files[name]) !== String(session.files[name]));
  const edited = editedAmong(session, changed);
  return {
    next: withEdited(session, files),
    news: sentences.filter(Boolean).join(' '),
    action: edited.length > 0 ? `Replace your version of ${fileList(edited)}` : undefined,
  };
}

/** A folder replaces the one of its name, apart from the files that commands have written there. */
function joinFolder(session: DocumentVersion, files: Session['files'], folder: string): JoinPlan {
  const isInFolder = (name: string): boolean => name.startsWith(`${folder}/`);
  const isReplaced = Object.keys(session.files).some(isInFolder);
  const written = [...(session.written ?? []), ...(session.generated ?? [])];
  const kept = Object.entries(session.files).filter(
    ([name]) => !isInFolder(name) || written.includes(name),
  );

  const commands = assignmentsIn(session).map((name) =>
    lineOf([['grade', name, argumentFor(folder), '-o', 'grades.csv']]),
  );
  const sentences = [
    isReplaced ? `Replaced the folder ${folder}.` : `Added the folder ${folder} to this document.`,
    commands.length === 1 && `To grade it, run: ${commands[0]}`,
    commands.length > 1 &&
      ['To grade it, run the command for its assignment:', ...commands].join('\n'),
  ];
  return {
    next: withEdited({ ...session, files: Object.fromEntries(kept) }, files),
    news: sentences.filter(Boolean).join(' '),
    action: isReplaced ? `Replace the folder ${folder}` : undefined,
  };
}

function fileList(names: readonly string[]): string {
  return names.length > MAX_NAMED ? `${names.length} files` : list(names);
}
