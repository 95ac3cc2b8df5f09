import { zipSync } from 'fflate';
import { fileNames } from '../../exercises/class/student.js';
import { feedbackMarkdown, feedbackPage } from '../../exercises/gradebook/feedback.js';
import type { Gradebook } from '../../exercises/grading/grade.js';
import { bytesOf, readableText } from '../../input/bytes.js';
import { shellWord } from '../../text/shell.js';
import type { Context } from '../framework/context.js';
import { exists, type Files, reasonOf, unreadable } from '../framework/files.js';
import { pathsIn } from './student-files.js';

/** Writes a file for each student: Markdown into a folder, or pages into an archive for Moodle. */
export async function writeFeedback(
  files: Files,
  target: string,
  { assignment, students }: Gradebook,
): Promise<void> {
  const all = students.map((it) => it.student);
  if (/\.zip$/i.test(target)) {
    const page = (i: number) => bytesOf(feedbackPage(assignment, students[i]!));
    const pages = fileNames(all, 'feedback', 'html').map((name, i) => [name, page(i)]);
    return files.write(target, (sink) => sink.write(zipSync(Object.fromEntries(pages))));
  }
  const paths = await pathsIn(files, target, fileNames(all, 'feedback', 'md'));
  for (const [i, path] of paths.entries())
    await files.write(path, (sink) => sink.write(feedbackMarkdown(assignment, students[i]!)));
}

/**
 * Copies the table of grades at `path` if `next`, which will replace it, lacks one of its rows: a
 * plain table does not show which cells a person has changed. Returns a warning about it.
 */
export async function backUp(
  { files, shell }: Context,
  path: string,
  next: string,
): Promise<readonly string[]> {
  const found = await files.status(path).catch(() => undefined);
  if (found?.kind !== 'file') return [];
  const bytes = await files.readWhole(path).catch((error: unknown) => {
    throw unreadable(path, reasonOf(error));
  });
  const kept = new Set(rowsIn(next));
  if (rowsIn(readableText(bytes)).every((it) => kept.has(it))) return [];
  let copy = `${path}.bak`;
  for (let i = 2; await exists(files, copy); i++) copy = `${path}.${i}.bak`;
  await files.write(copy, (sink) => sink.write(bytes));
  return [
    `${path} had other entries, which are saved in ${copy}. If you made them by hand, grade ` +
      `again with --overrides ${shellWord(copy, shell)}`,
  ];
}

/** A line break between quotes does not end a row. */
function rowsIn(table: string): readonly string[] {
  return table.match(/(?:"[^"]*"?|[^"\r\n]+)+/g) ?? [];
}
