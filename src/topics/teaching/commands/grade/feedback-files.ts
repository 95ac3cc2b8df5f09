import { basename } from 'node:path';
import { zipSync } from 'fflate';
import type { Files } from '../../../../commands/framework/host/files.js';
import { bytesOf } from '../../../../support/input/bytes.js';
import { list } from '../../../../support/text/list.js';
import { fileNames, foldCase } from '../../class/student.js';
import { feedbackMarkdown, feedbackPage } from '../../gradebook/feedback.js';
import type { Gradebook, StudentGrades } from '../../grading/grade.js';
import { pathsIn } from './student-files.js';

/**
 * Writes one feedback file per student: Markdown in a folder, or HTML in a zip for Moodle. Returns
 * a warning if the folder also has feedback for someone else, which is then out of date.
 */
export async function writeFeedback(
  files: Files,
  target: string,
  book: Gradebook,
): Promise<string | undefined> {
  if (/\.zip$/i.test(target)) {
    await files.write(target, (sink) => sink.write(feedbackZip(book)));
    return undefined;
  }

  const paths = await pathsIn(files, target, feedbackNames(book, 'md'));
  for (const [i, path] of paths.entries()) {
    const { text, figures } = markdownWithFigures(book, book.students[i]!, basename(path, '.md'));
    await writeFigures(files, target, figures);
    await files.write(path, (sink) => sink.write(text));
  }
  return leftoverWarning(files, target, paths);
}

function feedbackNames(book: Gradebook, extension: 'md' | 'html'): readonly string[] {
  const students = book.students.map(({ student }) => student);
  return fileNames(students, 'feedback', extension);
}

function feedbackZip(book: Gradebook): Uint8Array {
  const entries = feedbackNames(book, 'html').map((name, i) => {
    const page = feedbackPage(book.assignment, book.students[i]!);
    return [name, bytesOf(page)];
  });
  return zipSync(Object.fromEntries(entries));
}

interface FigureFile {
  readonly name: string;
  readonly svg: string;
}

/** Returns a student's feedback and the figures that it links to, such as `STEM.1.svg`. */
function markdownWithFigures(
  { assignment }: Gradebook,
  grades: StudentGrades,
  stem: string,
): { readonly text: string; readonly figures: readonly FigureFile[] } {
  const figures: FigureFile[] = [];
  const text = feedbackMarkdown(assignment, grades, (svg) => {
    const name = `${stem}.${figures.length + 1}.svg`;
    figures.push({ name, svg });
    // An unmatched parenthesis would break the Markdown link.
    return encodeURIComponent(name).replaceAll('(', '%28').replaceAll(')', '%29');
  });
  return { text, figures };
}

async function writeFigures(
  files: Files,
  folder: string,
  figures: readonly FigureFile[],
): Promise<void> {
  // `pathsIn` lists the whole folder, which is slow for a large class.
  if (figures.length === 0) {
    return;
  }
  const names = figures.map(({ name }) => name);
  const paths = await pathsIn(files, folder, names);
  for (const [i, { svg }] of figures.entries()) {
    await files.write(paths[i]!, (sink) => sink.write(svg));
  }
}

/** Returns a warning if the folder has Markdown files other than `paths`. */
async function leftoverWarning(
  files: Files,
  folder: string,
  paths: readonly string[],
): Promise<string | undefined> {
  const written = new Set(paths.map((path) => foldCase(basename(path))));
  const others = (await files.list(folder))
    .map(({ name }) => name)
    .filter((name) => name.endsWith('.md') && !written.has(foldCase(name)));
  return others.length > 0
    ? `The folder ${folder} also has files that this run did not write: ${list(others)}. ` +
        'Delete them if they are old feedback.'
    : undefined;
}
