import { groupBy } from '../../../support/collections/groups.js';
import { foldCase } from '../class/student.js';
import type { PartNames } from '../submissions/sections.js';
import { type NamedFile, SOURCE_FILE } from '../submissions/submission.js';

/**
 * A student's files under the names that the student gave them, without those that a later upload
 * has replaced. Only a learning platform knows the order of uploads.
 */
export function currentFiles(files: readonly NamedFile[], names: PartNames): readonly NamedFile[] {
  const restored = files.map((file) => withoutSuffix(file, files, names));
  const versions = groupBy(restored, ({ place }) => foldCase(place));
  return restored.filter(
    (file) => !versions.get(foldCase(file.place))!.some((other) => isLater(other, file)),
  );
}

export function isLater(one: NamedFile, other: NamedFile): boolean {
  return (one.origin?.upload ?? Number.NaN) > (other.origin?.upload ?? Number.NaN);
}

/** A file's path in the submission, with any suffix that `currentFiles` has removed. */
export function realPlace({ origin, place }: NamedFile): string {
  return origin?.unnumberedName === undefined ? place : origin.name;
}

/**
 * Removes the suffix that Canvas adds to a repeated upload, so `flood-2.py` becomes `flood.py`.
 * Canvas exports only the latest attempt, so files that differ in the suffix alone were handed in
 * together, and keep their names. So does the only source file for a part `flood2`.
 */
function withoutSuffix(file: NamedFile, all: readonly NamedFile[], names: PartNames): NamedFile {
  const name = file.origin?.unnumberedName;
  if (name === undefined) return file;
  const others = all.filter((it) => it !== file);
  const { part } = names.inFile(name);
  const isOnlyFile =
    file.part !== undefined &&
    !others.some((it) => it.part === file.part && SOURCE_FILE.test(it.name));
  if (part !== file.part && isOnlyFile) return file;
  const isTaken = others.some(
    (it) => foldCase(it.origin?.unnumberedName ?? it.name) === foldCase(name),
  );
  return isTaken ? { ...file, part } : { ...file, name, place: name, part };
}
