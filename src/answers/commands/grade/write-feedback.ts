import { join } from 'node:path';
import { feedback } from '../../../exercises/grading/feedback.js';
import type { Gradebook } from '../../../exercises/grading/gradebook.js';
import type { Student } from '../../../exercises/grading/submission.js';
import type { Files } from '../../files.js';
import { reasonOf, unwritable } from '../../files.js';

/** Writes a file for each student into a folder, and never anywhere else. */
export async function writeFeedback(files: Files, folder: string, book: Gradebook): Promise<void> {
  await files.makeFolder(folder);
  const entries = await files.list(folder).catch((error: unknown) => {
    throw unwritable(folder, reasonOf(error));
  });
  const links = new Set(entries.filter((it) => it.kind === 'link').map((it) => folded(it.name)));
  const taken = new Set<string>();
  for (const grades of book.students) {
    const name = fileName(grades.student, taken);
    const path = join(folder, name);
    if (links.has(folded(name)))
      throw unwritable(path, 'a symbolic link with this name leads elsewhere');
    await files.write(path, (sink) => sink.write(feedback(book, grades)));
  }
}

/** A name that every file system takes, also where it does not tell capitals from small letters. */
function fileName({ name, participant }: Student, taken: Set<string>): string {
  const words = participant === undefined ? name : `${name} ${participant}`;
  const plain = words.replace(/[/\\:*?"<>|]/g, '-').replace(/^[.\s]+|[.\s]+$/g, '');
  const base = [...plain].slice(0, 60).join('') || 'student';
  let free = base;
  for (let i = 2; taken.has(folded(free)); i++) free = `${base} (${i})`;
  taken.add(folded(free));
  return `${free}.md`;
}

/** Some file systems take names for the same that differ in case, or in how accents are stored. */
function folded(name: string): string {
  return name.normalize().toLowerCase();
}
