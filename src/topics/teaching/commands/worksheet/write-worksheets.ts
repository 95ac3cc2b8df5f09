import type { Reply } from '../../../../commands/framework/declare/declaration.js';
import type { Context } from '../../../../commands/framework/host/context.js';
import type { Files } from '../../../../commands/framework/host/files.js';
import { formatOf } from '../../../../commands/options/specs/output.js';
import type { Facts } from '../../../../report/answer.js';
import { fileNames, type Student } from '../../class/student.js';
import type { SheetStyle } from '../../print/sheet-text.js';
import type { Worksheet } from '../../worksheet.js';
import { pathsIn } from '../grade/student-files.js';
import { noteRosterColumns } from '../roster-options.js';
import { sheetsFor } from '../sheet-options.js';
import { documentOf, EXTENSIONS, FORMATS, latexNotes } from './document.js';
import { assertKeysApart } from './keys.js';
import { notesOn } from './notes.js';
import type { SheetOrigin } from './origin.js';
import { recordedRoster } from './record.js';
import type { SheetRequest } from './request.js';

/** Produces one document with all worksheets, and a file for each of them with `--split`. */
export async function writeWorksheets(
  context: Context,
  origin: SheetOrigin,
  style: SheetStyle,
): Promise<Reply> {
  const { files } = context;
  const { options } = origin;
  const record = await recordedRoster(files, options, origin.recordPath);
  const roster = record?.roster;
  await noteRosterColumns(context, roster, options);

  const generated = await sheetsFor(context, options.seed, options, roster);
  const variants = generated.sheets;
  const sheets =
    roster?.students.map((student) => ({ ...variants[student.variant - 1]!, student })) ?? variants;
  const students =
    roster?.students ??
    sheets.map((_, i) => ({ name: `variant-${i + 1}`, participant: undefined }));
  await assertKeysApart(files, options, students);
  const paths = await splitPaths(files, options, students);

  // Saving comes first, so that an interrupted run leaves no worksheet without a key.
  const savedNotes = options.solution ? [] : await origin.save(record);
  const documents = await documentsOf(files, sheets, style, options, paths);
  const notes = [
    ...notesOn(generated, options),
    ...(formatOf(FORMATS, options) === 'latex' ? latexNotes(documents) : []),
    ...savedNotes,
  ];
  for (const note of notes) if (note) await context.note(`${note}\n`);

  // A command returns one reply, so each output becomes the attachment of the next.
  const reply = documents.reduce((attachment, document) => ({ ...document, attachment }));
  const facts = (): Facts => ({
    exercises: variants.map(({ exercises }) => exercises.map(({ given }) => given)),
    students: roster?.students.map(({ name, variant }) => ({ name, variant })),
  });
  return origin.isRandom ? reply : { ...reply, facts };
}

/** Returns each student's path in the `--split` folder, if there is one. */
async function splitPaths(
  files: Files,
  options: SheetRequest,
  students: readonly Student[],
): Promise<readonly string[]> {
  const { split, solution } = options;
  if (split === undefined) return [];
  const extension = EXTENSIONS[formatOf(FORMATS, options)];
  return pathsIn(files, split, fileNames(students, solution ? 'solution' : 'sheet', extension));
}

async function documentsOf(
  files: Files,
  sheets: readonly Worksheet[],
  style: SheetStyle,
  options: SheetRequest,
  paths: readonly string[],
): Promise<readonly Reply[]> {
  const { output, split } = options;
  const format = formatOf(FORMATS, options);
  if (split !== undefined) await files.makeFolder(split);

  const documents: Reply[] = [];
  // With --split, the combined document is written only if -o names a file for it.
  if (split === undefined || output !== '-')
    documents.push(await documentOf(files, sheets, style, { format, output }));
  for (const [i, path] of paths.entries())
    documents.push(
      await documentOf(files, sheets.slice(i, i + 1), style, { format, output: path }),
    );
  return documents;
}
