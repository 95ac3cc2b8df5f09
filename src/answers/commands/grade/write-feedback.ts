import { zipSync } from 'fflate';
import { fileNames } from '../../../exercises/class/student.js';
import { feedbackMarkdown, feedbackPage } from '../../../exercises/gradebook/feedback.js';
import type { Gradebook } from '../../../exercises/gradebook/gradebook.js';
import { bytesOf } from '../../../input/utf8.js';
import type { Files } from '../../files.js';
import { pathsIn } from './student-files.js';

/** Writes a file for each student: Markdown into a folder, or pages into an archive for Moodle. */
export async function writeFeedback(
  files: Files,
  target: string,
  { assignment, students }: Gradebook,
): Promise<void> {
  const names = fileNames(
    students.map((it) => it.student),
    'feedback',
  );
  if (/\.zip$/i.test(target)) {
    const pages = students.map((it, i) => [
      `${names[i]}.html`,
      bytesOf(feedbackPage(assignment, it)),
    ]);
    return files.write(target, (sink) => sink.write(zipSync(Object.fromEntries(pages))));
  }
  const paths = await pathsIn(
    files,
    target,
    names.map((it) => `${it}.md`),
  );
  for (const [i, path] of paths.entries())
    await files.write(path, (sink) => sink.write(feedbackMarkdown(assignment, students[i]!)));
}
