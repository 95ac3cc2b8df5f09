import { groupBy } from '../../collections/groups.js';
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
  const exceeds = (key: 'upload' | 'fileId'): boolean =>
    (one.origin?.[key] ?? Number.NaN) > (other.origin?.[key] ?? Number.NaN);
  return exceeds('upload') || (one.place === other.place && exceeds('fileId'));
}

/**
 * Removes the suffix that a platform adds to a repeated upload, so `flood-2.py` becomes `flood.py`.
 * If there is also a part `flood2` that has no other source file, the name is kept for that part.
 */
function withoutSuffix(file: NamedFile, all: readonly NamedFile[], names: PartNames): NamedFile {
  const name = file.origin?.unnumberedName;
  if (name === undefined) return file;
  const { part } = names.inFile(name);
  const isOnlyFile =
    file.part !== undefined &&
    !all.some((it) => it !== file && it.part === file.part && SOURCE_FILE.test(it.name));
  return part !== file.part && isOnlyFile ? file : { ...file, name, place: name, part };
}
