import type { Reply } from '../../../../commands/framework/declare/declaration.js';
import type { Context } from '../../../../commands/framework/host/context.js';
import type { Files } from '../../../../commands/framework/host/files.js';
import { namingOf } from '../../../../commands/options/figure-names.js';
import type { Facts } from '../../../../report/answer.js';
import { fileNames } from '../../class/student.js';
import type { SheetStyle } from '../../print/sheet-style.js';
import type { TaskList } from '../../tasks/task-list.js';
import { exerciseKeys } from '../../worksheet.js';
import { pathsIn } from '../grade/student-files.js';
import { documentOf, EXTENSIONS, latexNotes } from './document.js';
import type { Handout } from './handout.js';
import { assertKeysApart } from './keys.js';
import { notesOn } from './notes.js';
import type { PrintRequest } from './request.js';

/**
 * Produces one document with all worksheets, and a file for each of them with `--split`, and saves
 * the assignment.
 */
export async function writeHandout(
  context: Context,
  handout: Handout,
  request: PrintRequest,
): Promise<Reply> {
  const { files } = context;
  const { origin, record } = handout;
  await assertKeysApart(files, request, handout.recipients);
  const paths = await splitPaths(files, handout, request);

  const saveTime = whenToSave(handout, request);
  const savedNotes = saveTime === 'before' ? await origin.save(record) : [];
  const onWritten = async (): Promise<void> => {
    if (saveTime === 'after') await printNotes(context, await origin.save(record));
  };

  const documents = await documentsOf(files, handout, request, paths);
  await printNotes(context, [
    ...notesOn(origin.list, handout.variants, request),
    ...(request.format === 'latex' ? latexNotes(documents) : []),
    ...savedNotes,
  ]);

  // A command returns one reply, so each output becomes the attachment of the next.
  const reply = documents.reduce((attachment, document) => ({ ...document, attachment }));
  return { ...reply, onWritten, ...(!origin.isRandom && { facts: () => factsOf(handout) }) };
}

/**
 * Returns when the assignment is saved, relative to printing. A first run saves before it prints,
 * so that an interruption leaves no worksheet without a key. A rerun saves afterwards, so that a
 * failure leaves the file that fits the old worksheets. Printing a solution saves nothing.
 */
function whenToSave({ origin }: Handout, { isSolved }: PrintRequest): 'before' | 'after' | 'never' {
  if (isSolved) return 'never';
  return origin.isRerun ? 'after' : 'before';
}

/** Returns each student's path in the `--split` folder, if there is one. */
async function splitPaths(
  files: Files,
  { recipients }: Handout,
  { split, isSolved, format }: PrintRequest,
): Promise<readonly string[]> {
  if (split === undefined) return [];
  const names = fileNames(recipients, isSolved ? 'solution' : 'sheet', EXTENSIONS[format]);
  return pathsIn(files, split, names);
}

async function documentsOf(
  files: Files,
  { origin, copies }: Handout,
  request: PrintRequest,
  paths: readonly string[],
): Promise<readonly Reply[]> {
  const { format, output, split } = request;
  const style = styleOf(origin.list, request);
  if (split !== undefined) await files.makeFolder(split);

  const documents: Reply[] = [];
  // With --split, the combined document is written only if -o names a file for it.
  if (split === undefined || output !== '-')
    documents.push(await documentOf(files, copies, style, { format, output }));
  for (const [i, path] of paths.entries())
    documents.push(
      await documentOf(files, copies.slice(i, i + 1), style, { format, output: path }),
    );
  return documents;
}

function styleOf(
  { layout, numbering }: TaskList,
  { isSolved, hidesSeed }: PrintRequest,
): SheetStyle {
  const { answers, paper, course, date, processNames, valueNames } = layout;
  const firstProcess = numbering.inText ?? numbering.inChains;
  const naming = namingOf({ processNames, valueNames, firstProcess });
  return { isSolved, answers, paper, hidesSeed, course, date, naming };
}

async function printNotes(context: Context, notes: readonly (string | undefined)[]): Promise<void> {
  for (const note of notes) {
    if (note) await context.note(`${note}\n`);
  }
}

function factsOf({ variants, record }: Handout): Facts {
  return {
    exercises: variants.sheets.map(exerciseKeys),
    students: record?.roster.students.map(({ name, variant }) => ({ name, variant })),
  };
}
