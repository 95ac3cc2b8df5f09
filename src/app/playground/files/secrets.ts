import { commandsOf } from '../../../scenario/command-line.js';
import { bytesOf } from '../../../support/input/bytes.js';
import { findDeclaration } from '../../../support/input/recognition/declaration.js';
import { readTable } from '../../../topics/teaching/class/read-table.js';
import { isKnownColumn } from '../../../topics/teaching/class/roster.js';
import { KEY_TITLE } from '../../../topics/teaching/print/key-title.js';
import { type Session, textFiles } from '../session.js';
import { typeOf } from './file-type.js';

/** A session that is fit for a link, and the names of the files that it lacks for that. */
export interface PublicSession {
  readonly session: Session;
  readonly omitted: readonly string[];
}

/** Leaves out the files that give away a worksheet's key, or that list students. */
export async function withoutSecrets(session: Session): Promise<PublicSession> {
  // Any file may be a submission.
  const isGrading = commandsOf(session.line).some(([command]) => command === 'grade');
  const omitted: string[] = [];
  for (const name of textFiles(session)) {
    if (isGrading || (await isSecret(name, session.files[name] as string))) omitted.push(name);
  }

  const files = Object.entries(session.files).filter(([name]) => !omitted.includes(name));
  return { session: { line: session.line, files: Object.fromEntries(files) }, omitted };
}

/** Whether a command line determines a worksheet by itself, and so its key too. */
export function hasSeed(line: string): boolean {
  return commandsOf(line).some(
    ([command, ...words]) =>
      (command === 'worksheet' || command === 'grade') &&
      words.some((word) => /^--(?:seed|salt|edition)(?:=|$)/.test(word)),
  );
}

/** What no reader recognises, although it is as secret as the files that they do. */
const TELLTALES: readonly RegExp[] = [
  KEY_TITLE,
  // An assignment whose format cannot be read, as in the middle of an edit.
  /sameview\/assignment|"(?:salt|worksheet)"\s*:/,
  // A Moodle question bank always includes its answers.
  /^<quiz>/m,
  // The record of a grade table.
  /^\{"assignment":/,
];

async function isSecret(name: string, text: string): Promise<boolean> {
  const bytes = bytesOf(text);
  if ((await findDeclaration([bytes]))?.name === 'assignment') return true;
  const type = typeOf(name, text);
  if (type === 'algorithm') return false;
  if (TELLTALES.some((pattern) => pattern.test(text))) return true;
  return type === undefined && (/\.[ct]sv\b/i.test(name) || listsStudents(bytes));
}

/** Rosters, grade tables and decisions on authors all have a column that identifies students. */
async function listsStudents(bytes: Uint8Array): Promise<boolean> {
  const table = await readTable(bytes);
  return table.kind === 'table' && table.rows.some(({ cells }) => cells.some(isKnownColumn));
}
