import { groupBy } from '../../../support/collections/groups.js';
import type { Invalid } from '../../../support/input/diagnostic.js';
import { visible } from '../../../support/text/escape.js';
import type { Student } from '../class/student.js';
import type { PartNames } from './sections.js';

/**
 * A submitted file, with its `/`-separated path in the folder or archive. A folder that cannot be
 * opened also counts as a file, and its path ends with `/`.
 */
export interface SubmittedFile {
  readonly path: string;
  /**
   * Modification time in seconds. Set only for archives, since copying a folder changes its times.
   */
  readonly time?: number | undefined;
  /** True if the path is not in UTF-8 in its archive, so that its letters may be misread. */
  readonly hasLegacyName?: boolean;
  /** The author and the original file name, where a learning platform has recorded them. */
  readonly origin?: {
    readonly author: Student;
    readonly name: string;
    /** The name without a suffix that the platform may have added to a repeated upload. */
    readonly unnumberedName?: string | undefined;
    /** The path within the upload. */
    readonly place: string;
    /** Larger for a later upload. */
    readonly upload?: number | undefined;
    /** True if the file is a team's, which may have members who are not named. */
    readonly isShared?: boolean;
  };
  readonly read: () => Promise<SubmittedBytes>;
}

/** The content of the file, or why it cannot be read. */
export type SubmittedBytes = { readonly kind: 'bytes'; readonly bytes: Uint8Array } | Invalid;

/** A submitted file whose name has been matched against the assignment's parts (exercises). */
export interface NamedFile extends SubmittedFile {
  /** The file name that the student chose. */
  readonly name: string;
  /** The part that the file name refers to. */
  readonly part: string | undefined;
  /** The path in the student's own folder or upload, without a prefix that names the student. */
  readonly place: string;
}

/** One student's submitted files. */
export interface Submission {
  readonly student: Student;
  readonly files: readonly NamedFile[];
}

/**
 * Groups files by student, using the folder (`ada/answer1.chain`) or the prefix
 * (`ada-answer1.chain`). A bare `answer1.chain`, and any files next to it that name no part, belong
 * to the student `rootName`. So does source code in a folder that has no answer of its own.
 */
export function submissionsIn(
  files: readonly SubmittedFile[],
  names: PartNames,
  rootName: string,
): readonly Submission[] {
  const all = stripWrapperFolders(
    files.map((it) => parsePath(it, names)),
    rootName,
  );
  const hasRootAnswer = all.some((it) => ownerOf(it) === '');
  const ownersWithAnswer = new Set(all.filter(isNamedAfterPart).map(ownerOf));
  const isSupportCode = (it: ParsedPath) =>
    SOURCE_FILE.test(it.file.name) && !ownersWithAnswer.has(ownerOf(it));
  // Whether a file accompanies a top-level answer, rather than being another student's work. Next
  // to `floodset.py`, these are files such as `notes.txt`, `test_floodset.py` and `lib/util.py`.
  const isAuxiliary = (it: ParsedPath): boolean => {
    const isInProject = it.folders.length > 0 ? it.before !== '' : TEST_FILE.test(it.file.name);
    return hasRootAnswer && (isLoose(it) || (isInProject && isSupportCode(it)));
  };
  const authorOf = (it: ParsedPath) =>
    it.participant ?? studentOf(isAuxiliary(it) ? rootName : ownerOf(it) || rootName);
  return [...groupBy(all, (it) => JSON.stringify(authorOf(it))).values()].map((studentFiles) => ({
    student: authorOf(studentFiles[0]!),
    files: studentFiles.map((it) =>
      it.participant || isAuxiliary(it) ? it.file : withoutOwner(it),
    ),
  }));
}

/** All files as the work of the student `rootName`. */
export function singleSubmission(
  files: readonly SubmittedFile[],
  names: PartNames,
  rootName: string,
): Submission {
  return { student: studentOf(rootName), files: files.map((it) => parsePath(it, names).file) };
}

/** True if the students of a "class" are probably the files and folders of one project. */
export function isOneProject(submissions: readonly Submission[], rootName: string): boolean {
  const names = submissions.map(({ student }) => student.name);
  if (names.length < 2 || submissions.some(({ files }) => files[0]?.origin)) return false;
  const folders = names.filter((name) => PROJECT_FOLDER.test(name));
  return (
    (names.includes(rootName) && names.length <= CLASS_THRESHOLD) ||
    folders.length >= names.length / 2
  );
}

const PROJECT_FOLDER = /^(?:src|lib|tests?|docs?|old|backups?|experiments?|starter|report)$/i;

/** The extension of a file that may contain an algorithm. */
export const SOURCE_FILE = /\.(?:py|[cm]?[jt]s)$/i;

/** The name of a file with unit tests. */
export const TEST_FILE = /^(?:conf)?tests?[-_.]|[-_.](?:test|spec)\.\w+$/i;

/** Removes the folder or the prefix that names the student from a file's place. */
function withoutOwner({ file, folders, before }: ParsedPath): NamedFile {
  if (folders.length > 0) return { ...file, place: [...folders.slice(1), file.name].join('/') };
  const hasPrefix = file.part !== undefined && before !== '';
  const place = hasPrefix ? file.name.slice(before.length).replace(/^[-_. ]+/, '') : file.name;
  return { ...file, place };
}

function isNamedAfterPart({ file, before }: ParsedPath): boolean {
  return file.part !== undefined && before === '';
}

interface ParsedPath {
  readonly file: NamedFile;
  readonly folders: readonly string[];
  /**
   * The file name's prefix before the part name: `ada` in `ada-answer1.chain`. If the name has no
   * part, this is its stem, up to any word such as "answers".
   */
  readonly before: string;
  /** The author, if a learning platform recorded one. */
  readonly participant: Student | undefined;
}

function parsePath(file: SubmittedFile, names: PartNames): ParsedPath {
  const components = file.path.normalize('NFC').split('/');
  const {
    author: participant,
    name = components.at(-1)!,
    place = components.join('/'),
  } = file.origin ?? {};
  const { part, before } = names.inFile(name);
  return {
    file: { ...file, name, part, place },
    folders: components.slice(0, -1),
    before,
    participant,
  };
}

/** The student that a path suggests, or '' for a top-level file without a prefix. */
function ownerOf({ participant, folders, before }: ParsedPath): string {
  return participant?.name ?? folders[0] ?? before;
}

/** Maximum number of wrapper folders around a class. */
const MAX_WRAPPER_FOLDERS = 8;

/** Strips wrapper folders around the whole class, and drops the instructor's spreadsheets. */
function stripWrapperFolders(
  files: readonly ParsedPath[],
  rootName: string,
  depth = 0,
): readonly ParsedPath[] {
  const all = files.filter((it) => !isLoose(it) || !/\.(?:csv|xlsx)$/i.test(it.file.name));
  const [looseFiles, otherFiles] = [all.filter(isLoose), all.filter((it) => !isLoose(it))];
  const top = otherFiles[0]?.folders[0];
  if (
    top === undefined ||
    depth === MAX_WRAPPER_FOLDERS ||
    otherFiles.some((it) => it.folders[0] !== top)
  )
    return all;
  const inner = stripWrapperFolders(
    otherFiles.map((it) => ({ ...it, folders: it.folders.slice(1) })),
    rootName,
    depth + 1,
  );
  return isClass(inner, top === rootName) ? [...looseFiles, ...inner] : all;
}

/** True for a top-level file that names no part and has no author recorded by a platform. */
function isLoose({ folders, file, participant }: ParsedPath): boolean {
  return folders.length === 0 && file.part === undefined && participant === undefined;
}

/** One student seldom has this many files or folders of one kind. */
const CLASS_THRESHOLD = 4;

/**
 * In a class, two students answer the same part, whereas one student's folder has unprefixed
 * answers or each part once. An archive named after its only folder, as macOS's "Compress" creates,
 * also suggests a class.
 */
function isClass(files: readonly ParsedPath[], isNamedLikeArchive: boolean): boolean {
  const hasRootAnswer = files.some((it) => ownerOf(it) === '');
  // A file's kind is its part, or else its name, and all loose files have the kind ''. Two owners
  // of one kind suggest a class. Loose files are weaker evidence, and a top-level answer suggests a
  // single student, so those cases need more.
  const ownersByKind = new Map<string, Set<string>>();
  const hasEnoughOwners = files.some((it) => {
    const kind = isLoose(it) ? '' : (it.file.part ?? it.file.name);
    const owners = ownersByKind.get(kind) ?? new Set();
    ownersByKind.set(kind, owners.add(ownerOf(it)));
    return kind === ''
      ? !hasRootAnswer && owners.size >= CLASS_THRESHOLD
      : owners.size >= (hasRootAnswer ? CLASS_THRESHOLD : 2);
  });
  return (
    hasEnoughOwners ||
    (isNamedLikeArchive && !hasRootAnswer && new Set(files.map(ownerOf)).size > 1)
  );
}

function studentOf(name: string): Student {
  return { name: visible(name).trim() || '?', participant: undefined };
}
