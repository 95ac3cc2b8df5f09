import { extname } from 'node:path';
import { usageError } from '../../../../commands/framework/command-error.js';
import type { Context } from '../../../../commands/framework/host/context.js';
import type { Files } from '../../../../commands/framework/host/files.js';
import { visible } from '../../../../support/text/escape.js';
import { fileNames } from '../../class/student.js';
import type { Worksheet } from '../../worksheet.js';
import { pathsIn } from '../grade/student-files.js';
import { EXTENSIONS } from './document.js';
import type { Handout } from './handout.js';
import { assertKeysApart } from './keys.js';
import { notesOn } from './notes.js';
import type { PrintRequest } from './request.js';
import { planSaving, type SavePlan } from './save-plan.js';

/** Everything that one run of `worksheet` is going to write and to say. */
export interface HandoutPlan {
  readonly documents: readonly PlannedDocument[];
  /** Warnings for the instructor about the exercises. */
  readonly notes: readonly string[];
  /** Undefined for a key. */
  readonly saving: SavePlan | undefined;
}

interface PlannedDocument {
  /** A path, or `-` for standard output. */
  readonly output: string;
  readonly sheets: readonly Worksheet[];
}

/**
 * Decides which worksheets go into which document, and what is saved. It writes nothing.
 * @throws CommandError if a key could end up among the students' worksheets
 */
export async function planHandout(
  { files, shell }: Context,
  handout: Handout,
  request: PrintRequest,
): Promise<HandoutPlan> {
  const isExam = request.format === 'exam';
  const documents = isExam
    ? examDocuments(handout, request)
    : await planDocuments(files, handout, request);
  // Each file for the exam class has the key too.
  const keyRequests = documents.map(({ output }) => ({ ...request, output, isSolved: true }));
  for (const written of isExam ? keyRequests : [request]) {
    await assertKeysApart(files, written, handout.recipients);
  }

  const notes = notesOn(handout.source, handout.variants, request);
  return {
    documents,
    notes: isExam ? [...notes, secrecyNote(documents)] : notes,
    saving: planSaving(handout, request, shell),
  };
}

/**
 * One document for each variant, because the instructor's exam includes only one of them.
 * @throws CommandError if there are several, and they have no name
 */
function examDocuments(
  { variants: { sheets } }: Handout,
  { output }: PrintRequest,
): readonly PlannedDocument[] {
  if (sheets.length === 1) return [{ output, sheets }];
  if (output === '-') {
    throw usageError(
      'the format exam needs a file for each variant',
      'add -o q.tex, which writes q-1.tex, q-2.tex and so on',
    );
  }

  const extension = extname(output);
  const stem = output.slice(0, output.length - extension.length);
  return sheets.map((sheet, i) => ({ output: `${stem}-${i + 1}${extension}`, sheets: [sheet] }));
}

function secrecyNote(documents: readonly PlannedDocument[]): string {
  const [first, ...others] = documents.map(({ output }) =>
    output === '-' ? 'the output' : visible(output),
  );
  const subject = others.length > 0 ? `${first} to ${others.at(-1)}` : first;
  const contain = others.length > 0 ? 'they contain' : 'it contains';
  return `Keep ${subject} secret, because ${contain} the key for the class option "answers".`;
}

/** One document with all worksheets, and one for each of them with `--split`. */
async function planDocuments(
  files: Files,
  { copies, recipients }: Handout,
  { output, split, isSolved, format }: PrintRequest,
): Promise<readonly PlannedDocument[]> {
  const combined = { output, sheets: copies };
  if (split === undefined) return [combined];

  const names = fileNames(recipients, isSolved ? 'solution' : 'sheet', EXTENSIONS[format]);
  const paths = await pathsIn(files, split, names);
  const separate = paths.map((path, i) => ({ output: path, sheets: copies.slice(i, i + 1) }));
  // With --split, the combined document is written only if -o names a file for it.
  return output === '-' ? separate : [combined, ...separate];
}
