import { MAX_TEXT_MIB } from '../submissions/read-files.js';
import { type NamedFile, SOURCE_FILE } from '../submissions/submission.js';
import { DOCUMENT } from './source-scan.js';

/** A student's algorithm with the files that it may use. */
export interface StudentProgram {
  /** The path of the algorithm's file among `files`, such as `src/king.py`. */
  readonly main: string;
  /** The class or export to test, if it is not the file's default one. */
  readonly choice?: string | undefined;
  /** By `/`-separated path. */
  readonly files: ReadonlyMap<string, Uint8Array>;
}

/**
 * The submission as it was uploaded, with `main` as its algorithm. Data files are left out once the
 * size limit is reached. Returns undefined if the source files alone exceed it.
 */
export async function programOf(
  main: NamedFile,
  submitted: readonly NamedFile[],
): Promise<StudentProgram | undefined> {
  const files = new Map<string, Uint8Array>();
  let size = 0;
  for (const file of sortByPriority(main, submitted)) {
    const path = pathOf(file);
    const read = files.has(path) ? undefined : await file.read();
    if (read?.kind !== 'bytes') continue;
    size += read.bytes.length;
    if (size > MAX_TEXT_MIB * 2 ** 20)
      return isEssential(path) ? undefined : { main: pathOf(main), files };
    files.set(path, read.bytes);
    // A name such as data-1.txt may be the student's own, and not the platform's.
    const { name, unnumberedName } = file.origin ?? {};
    if (name && unnumberedName && !files.has(name)) files.set(name, read.bytes);
  }
  return { main: pathOf(main), files };
}

/** If two submissions of one student have the same file, the one next to `main` comes first. */
function sortByPriority(main: NamedFile, files: readonly NamedFile[]): readonly NamedFile[] {
  const rootOf = ({ path, place }: NamedFile): string =>
    path.split('/').slice(0, -place.split('/').length).join('/');
  const rankOf = (file: NamedFile): number => {
    const kind = isEssential(file.name) ? 0 : DOCUMENT.test(file.name) ? 4 : 2;
    return file === main ? -1 : kind + Number(rootOf(file) !== rootOf(main));
  };
  return files.toSorted((a, b) => rankOf(a) - rankOf(b));
}

/** Source files, and the settings that decide what they mean. */
function isEssential(path: string): boolean {
  return SOURCE_FILE.test(path) || /(?:^|\/)(?:package|tsconfig[^/]*)\.json$/.test(path);
}

function pathOf({ place }: NamedFile): string {
  return place.replace(SOURCE_FILE, (extension) => extension.toLowerCase());
}
