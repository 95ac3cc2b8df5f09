import type { Context } from '../../../../commands/framework/host/context.js';
import type { Files } from '../../../../commands/framework/host/files.js';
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
  await assertKeysApart(files, request, handout.recipients);
  return {
    documents: await planDocuments(files, handout, request),
    notes: notesOn(handout.source.list, handout.variants, request),
    saving: planSaving(handout, request, shell),
  };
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
