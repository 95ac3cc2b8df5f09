import { basename } from 'node:path';
import { zipSync } from 'fflate';
import type { Files } from '../../../../commands/framework/host/files.js';
import { bytesOf } from '../../../../support/input/bytes.js';
import { list } from '../../../../support/text/list.js';
import { fileNames, foldCase } from '../../class/student.js';
import { feedbackMarkdown, feedbackPage } from '../../gradebook/feedback.js';
import type { Gradebook, StudentGrades } from '../../grading/grade.js';
import { BACKUP_FOLDER, type Guard } from './guard.js';
import { pathsIn } from './student-files.js';

/**
 * Writes one feedback file per student: Markdown in a folder, or HTML in a zip for Moodle. Returns
 * the warnings about earlier feedback.
 */
export async function writeFeedback(
  guard: Guard,
  target: string,
  book: Gradebook,
): Promise<readonly string[]> {
  const isZip = /\.zip$/i.test(target);
  const uncopied: string[] = [];
  const write: WriteFile = (path, content) =>
    guard.write({
      path,
      content,
      isHandedOut: !isZip,
      onCopyFailure: async () => uncopied.push(path),
    });

  if (isZip) {
    await write(target, feedbackZip(book));
    return uncopiedWarnings(uncopied);
  }

  const { files } = guard;
  const paths = await pathsIn(files, target, feedbackNames(book, 'md'));
  await inBatches([...paths.entries()], async ([i, path]) => {
    const { text, figures } = markdownWithFigures(book, book.students[i]!, basename(path, '.md'));
    await writeFigures(files, target, figures, write);
    await write(path, text);
  });
  return [...uncopiedWarnings(uncopied), ...(await leftoverWarnings(files, target, paths))];
}

type WriteFile = (path: string, content: string | Uint8Array) => Promise<void>;

/** A large class spends most of its time waiting for the disk, unless the writes overlap. */
const BATCH_SIZE = 16;

/** If a step fails, the others of its batch still finish, so that no file is left half written. */
async function inBatches<Item>(
  items: readonly Item[],
  step: (item: Item) => Promise<void>,
): Promise<void> {
  for (let start = 0; start < items.length; start += BATCH_SIZE) {
    const steps = items.slice(start, start + BATCH_SIZE).map(step);
    await Promise.allSettled(steps);
    await Promise.all(steps);
  }
}

function uncopiedWarnings(paths: readonly string[]): readonly string[] {
  return paths.length > 0
    ? [
        `These files were replaced, but could not be copied to ${BACKUP_FOLDER}: ` +
          `${list(paths.toSorted())}.`,
      ]
    : [];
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
  // With a fixed date, unchanged feedback gives the same bytes, and so needs no copy.
  return zipSync(Object.fromEntries(entries), { mtime: new Date(2000, 0, 1) });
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
  write: WriteFile,
): Promise<void> {
  // `pathsIn` lists the whole folder, which is slow for a large class.
  if (figures.length === 0) {
    return;
  }
  const names = figures.map(({ name }) => name);
  const paths = await pathsIn(files, folder, names);
  for (const [i, { svg }] of figures.entries()) {
    await write(paths[i]!, svg);
  }
}

/** Returns a warning if the folder has Markdown files other than `paths`. */
async function leftoverWarnings(
  files: Files,
  folder: string,
  paths: readonly string[],
): Promise<readonly string[]> {
  const written = new Set(paths.map((path) => foldCase(basename(path))));
  const others = (await files.list(folder))
    .map(({ name }) => name)
    .filter((name) => name.endsWith('.md') && !written.has(foldCase(name)));
  const warning =
    `The folder ${folder} also has files that this run did not write: ${list(others)}. ` +
    'Delete them if they are old feedback.';
  return others.length > 0 ? [warning] : [];
}
