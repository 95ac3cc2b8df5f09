import { readableText } from '../../../support/input/bytes.js';
import type { Diagnostic } from '../../../support/input/diagnostic.js';
import { type NamedFile, SOURCE_FILE, TEST_FILE } from '../submissions/submission.js';
import { copyFolderCount } from './copy-folders.js';
import { DOCUMENT, mayBeAlgorithm } from './source-scan.js';
import { isLater } from './uploads.js';

/*
 * Finds the files in a student's submission that may contain the algorithm for one part (exercise)
 * of an assignment. A file's `place` is its path within the submission.
 */

/** A file that is, or could be, the answer to a part. */
export interface CandidateFile {
  readonly file: NamedFile;
  /** Empty if the file cannot be read. */
  readonly text: string;
  readonly unreadable?: Diagnostic;
}

/**
 * The files with the part's name that are nearest to the top in the latest upload, and if possible
 * outside folders for builds and backups. There are several only if nothing tells them apart.
 * Without such a file, a name that contains the part's counts, such as `king_final.py`.
 * Modification times play no role.
 */
export async function answersIn(
  files: readonly NamedFile[],
  part: string,
): Promise<readonly CandidateFile[]> {
  const named = files.filter((it) => it.part === part && SOURCE_FILE.test(it.name));
  const exact = named.filter((it) => stemOf(it) === part.toLowerCase());
  if (exact.length > 0) return readAll(preferred(exact));
  const similarlyNamed = [];
  for (const file of named.filter(({ name }) => !TEST_FILE.test(name)))
    if (couldBeAnswer(await candidateOf(file), part)) similarlyNamed.push(file);
  return readAll(preferred(similarlyNamed));
}

/** The other files that the student may have meant, one at a time. */
export async function* alternativesIn(
  files: readonly NamedFile[],
  part: string,
  answers: readonly CandidateFile[],
): AsyncGenerator<CandidateFile> {
  const isSettled = (file: NamedFile): boolean =>
    answers.some(({ file: it }) => it === file || (it.name === file.name && isLater(it, file)));
  for (const file of unclaimed(files, part).filter((it) => !isSettled(it))) {
    const candidate = await candidateOf(file);
    if (couldBeAnswer(candidate, part)) yield candidate;
  }
}

/**
 * The files that may contain a missing answer. That includes a printout and unfamiliar code, but
 * those come after the files that look like an algorithm.
 */
export async function possibleAnswerFiles(
  files: readonly NamedFile[],
  part: string,
): Promise<readonly NamedFile[]> {
  const likely = [];
  const others = [];
  for (const file of unclaimed(files, part)) {
    const candidate = await candidateOf(file);
    const isAuxiliary = TEST_FILE.test(file.name) || /^(?:readme|licen[cs]e)\b/i.test(file.name);
    if (isBlank(candidate)) continue;
    if (couldBeAnswer(candidate, part)) likely.push(file);
    else if (!isAuxiliary) others.push(file);
  }
  return [...likely, ...others];
}

export function isBlank({ text, unreadable }: CandidateFile): boolean {
  return unreadable === undefined && text.trim() === '';
}

/**
 * The files that are not named after another part. A platform's suffix can make a name look like
 * another part's, so the names that the platform recorded count too.
 */
function unclaimed(files: readonly NamedFile[], part: string): readonly NamedFile[] {
  return files.filter(
    (file) =>
      (file.part ?? part) === part ||
      [file.origin?.name, file.origin?.unnumberedName].some((name) => matchesPartName(name, part)),
  );
}

function matchesPartName(name: string | undefined, part: string): boolean {
  const plain = (text: string): string => text.replace(/[-_. ]/g, '').toLowerCase();
  return name !== undefined && plain(name.replace(/\.\w+$/, '')) === plain(part);
}

function couldBeAnswer({ file, text, unreadable }: CandidateFile, part: string): boolean {
  const isRunnable = SOURCE_FILE.test(file.name);
  if (!isRunnable && matchesPartName(file.name, part) && !/\.(?:pyc|json|csv)$/i.test(file.name))
    return true;
  return unreadable ? !DOCUMENT.test(file.name) : mayBeAlgorithm(file, text);
}

function stemOf({ place }: NamedFile): string {
  return place.split('/').at(-1)!.replace(SOURCE_FILE, '').toLowerCase();
}

function preferred(files: readonly NamedFile[]): readonly NamedFile[] {
  const latest = files.filter((file) => !files.some((other) => isLater(other, file)));
  const originals = withFewest(latest, copyFolderCount);
  return withFewest(originals, ({ place }) => place.split('/').length);
}

function withFewest(files: NamedFile[], countOf: (file: NamedFile) => number): NamedFile[] {
  const fewest = Math.min(...files.map(countOf));
  return files.filter((file) => countOf(file) === fewest);
}

/** More files than this are not tested for one part. */
export const MAX_CANDIDATES = 10;

/** Reads enough files to tell whether there are too many. */
function readAll(files: readonly NamedFile[]): Promise<readonly CandidateFile[]> {
  return Promise.all(files.slice(0, MAX_CANDIDATES + 1).map(candidateOf));
}

async function candidateOf(file: NamedFile): Promise<CandidateFile> {
  const read = await file.read();
  return read.kind === 'invalid'
    ? { file, text: '', unreadable: read.diagnostic }
    : { file, text: readableText(read.bytes) };
}
