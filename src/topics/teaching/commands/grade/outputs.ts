import { basename } from 'node:path';
import { zipSync } from 'fflate';
import {
  exists,
  type Files,
  reasonOf,
  unreadable,
} from '../../../../commands/framework/host/files.js';
import { bytesOf, readableText } from '../../../../support/input/bytes.js';
import { fileNames } from '../../class/student.js';
import { feedbackMarkdown, feedbackPage } from '../../gradebook/feedback.js';
import type { Gradebook } from '../../grading/grade.js';
import { pathsIn } from './student-files.js';

/** Writes one feedback file per student: Markdown in a folder, or HTML in a zip for Moodle. */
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
  for (const [i, path] of paths.entries()) {
    const figures = new Map<string, string>();
    const text = feedbackMarkdown(assignment, students[i]!, (svg) => {
      const name = `${basename(path, '.md')}.${figures.size + 1}.svg`;
      figures.set(name, svg);
      return encodeURIComponent(name).replaceAll('(', '%28').replaceAll(')', '%29');
    });
    const places = figures.size > 0 ? await pathsIn(files, target, [...figures.keys()]) : [];
    for (const [k, svg] of [...figures.values()].entries())
      await files.write(places[k]!, (sink) => sink.write(svg));
    await files.write(path, (sink) => sink.write(text));
  }
}

/**
 * Copies the table at `path` unless each of its rows is in one of the `known` tables, such as the
 * one that will replace it. Returns the path of the copy.
 */
export async function backUp(
  files: Files,
  path: string,
  ...known: readonly string[]
): Promise<string | undefined> {
  const found = await files.status(path).catch(() => undefined);
  if (found?.kind !== 'file') return undefined;
  const bytes = await files.readWhole(path).catch((error: unknown) => {
    throw unreadable(path, reasonOf(error));
  });
  const kept = new Set(known.flatMap(rowsIn));
  if (rowsIn(readableText(bytes)).every((it) => kept.has(it))) return undefined;
  let copy = `${path}.bak`;
  for (let i = 2; await exists(files, copy); i++) copy = `${path}.${i}.bak`;
  await files.write(copy, (sink) => sink.write(bytes));
  return copy;
}

/** Splits a table into rows. A line break inside quotes does not end a row. */
function rowsIn(table: string): readonly string[] {
  return table.replace(/^\ufeff/, '').match(/(?:"[^"]*"?|[^"\r\n]+)+/g) ?? [];
}
