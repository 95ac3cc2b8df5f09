import { basename } from 'node:path';
import { zipSync } from 'fflate';
import type { Files } from '../../../../commands/framework/host/files.js';
import { bytesOf } from '../../../../support/input/bytes.js';
import { list } from '../../../../support/text/list.js';
import { fileNames, foldCase } from '../../class/student.js';
import { feedbackMarkdown, feedbackPage } from '../../gradebook/feedback.js';
import type { Gradebook } from '../../grading/grade.js';
import { pathsIn } from './student-files.js';

/**
 * Writes one feedback file per student: Markdown in a folder, or HTML in a zip for Moodle. Returns
 * a warning if the folder also has feedback for someone else, which is then out of date.
 */
export async function writeFeedback(
  files: Files,
  target: string,
  { assignment, students }: Gradebook,
): Promise<string | undefined> {
  const all = students.map((it) => it.student);
  if (/\.zip$/i.test(target)) {
    const page = (i: number) => bytesOf(feedbackPage(assignment, students[i]!));
    const pages = fileNames(all, 'feedback', 'html').map((name, i) => [name, page(i)]);
    await files.write(target, (sink) => sink.write(zipSync(Object.fromEntries(pages))));
    return undefined;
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

  const written = new Set(paths.map((path) => foldCase(basename(path))));
  const others = (await files.list(target))
    .map(({ name }) => name)
    .filter((name) => name.endsWith('.md') && !written.has(foldCase(name)));
  return others.length > 0
    ? `The folder ${target} also has files that this run did not write: ${list(others)}. ` +
        'Delete them if they are old feedback.'
    : undefined;
}
