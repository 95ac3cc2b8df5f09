/*
 * A key could be handed out in place of its worksheet or along with it, so the two are kept apart.
 * They are told apart by their titles, which works for files that were moved or made long ago.
 */

import { basename, dirname, extname, join } from 'node:path';
import { usageError } from '../../../../commands/framework/command-error.js';
import { type Files, ignoreSystemError } from '../../../../commands/framework/host/files.js';
import { bytesAt } from '../../../../commands/framework/output/regular-files.js';
import { readableText } from '../../../../support/input/bytes.js';
import { fileNames, foldCase, type Student } from '../../class/student.js';
import { EXAM_MACRO, KEY_TITLE } from '../../print/key-title.js';
import { EXTENSIONS } from './document.js';
import type { PrintRequest } from './request.js';

/**
 * @param students those who get a file with `--split`
 * @throws CommandError if a key would replace a worksheet, or share a folder with worksheets
 */
export async function assertKeysApart(
  files: Files,
  { output, split, isSolved, format }: PrintRequest,
  students: readonly Student[],
): Promise<void> {
  // A question bank always includes its answers.
  if (format === 'moodle') return;
  if (!isSolved) return split === undefined ? undefined : assertNoKeyIn(files, split);

  if (output !== '-' && (await kindOf(files, output)) === 'other') {
    throw usageError(
      `${output} is not a key, so it may be the students' worksheet`,
      'choose another name for the key, or delete that file',
    );
  }
  if (split !== undefined) await assertNoSheetIn(files, split, students);
  if (output !== '-') await assertNoSheetIn(files, dirname(output), students);
}

/** @throws CommandError if `output` has exam questions, or one of its numbered variants does */
export async function assertNoExamAt(files: Files, output: string): Promise<void> {
  for (const name of await documentsIn(files, dirname(output))) {
    const path = join(dirname(output), name);
    const isOutput = [name, name.replace(/-\d+(?=\.tex$)/, '')].includes(basename(output));
    const bytes = isOutput ? await bytesAt(files, path) : undefined;
    if (bytes && readableText(bytes).includes(EXAM_MACRO)) {
      throw usageError(
        `${path} has questions for the exam class`,
        'add --format exam to write them again, or --format latex for a whole document',
      );
    }
  }
}

async function assertNoKeyIn(files: Files, folder: string): Promise<void> {
  for (const name of await documentsIn(files, folder)) {
    const path = join(folder, name);
    if ((await kindOf(files, path)) !== 'key') continue;
    throw usageError(
      `${path} is a key, so the students' worksheets cannot go into that folder`,
      'choose another folder for --split, or move the key',
    );
  }
}

async function assertNoSheetIn(
  files: Files,
  folder: string,
  students: readonly Student[],
): Promise<void> {
  const stems = new Set(fileNames(students, 'sheet', 'pdf').map(stemOf));
  for (const name of await documentsIn(files, folder)) {
    const path = join(folder, name);
    if (!stems.has(stemOf(name)) || (await kindOf(files, path)) !== 'other') continue;
    throw usageError(
      `${path} may be a student's worksheet, so the key cannot go into that folder`,
      'choose another folder for the key',
    );
  }
}

async function documentsIn(files: Files, folder: string): Promise<readonly string[]> {
  const entries = (await files.list(folder).catch(ignoreSystemError)) ?? [];
  const extensions = Object.values(EXTENSIONS).filter((it) => it !== EXTENSIONS.moodle);
  return entries
    .map(({ name }) => name)
    .filter((name) => extensions.includes(extname(name).slice(1)));
}

function stemOf(name: string): string {
  return foldCase(name.slice(0, -extname(name).length));
}

/** Returns undefined if there is no such file, or if it is empty. */
async function kindOf(files: Files, path: string): Promise<'key' | 'other' | undefined> {
  const bytes = await bytesAt(files, path);
  if (!bytes?.length) return undefined;
  return KEY_TITLE.test(new TextDecoder().decode(bytes)) ? 'key' : 'other';
}
