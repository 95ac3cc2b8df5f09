import { basename, dirname, join } from 'node:path';
import type { SkippedFile } from '../../../report/skipped-files.js';
import { PROOF_FILE } from '../../../scenario/format/file-names.js';
import { hasExpectationAtTop } from '../../../scenario/format/proof-comments.js';
import type { AsyncWork } from '../../../support/work.js';
import type { Context } from '../host/context.js';
import { type Files, ignoreSystemError } from '../host/files.js';
import { perform } from '../host/perform.js';
import {
  type FileContents,
  type SearchDepth,
  scanContents,
  scanPlainContents,
} from './file-contents.js';
import {
  type FileKind,
  hasProofExtension,
  isAnswerForm,
  isPlainText,
  kindOf,
  treatmentOf,
} from './file-kind.js';
import type { WalkedFile } from './walk.js';

/** What a file is. */
export interface FileAccount {
  readonly path: string;
  readonly kind: FileKind;
  /** Whether it starts with an `# expect` comment, although its name keeps that from counting. */
  readonly hasStrayExpectation?: boolean;
  /** Whether it is an editor's or a merge tool's copy of a proof or a scenario next to it. */
  readonly isBackup?: boolean;
  /** Whether it is an answer form, blank or filled in, which only `grade` can judge. */
  readonly isForm?: boolean;
}

/**
 * Says what each file in a folder is. `check`, `verify` and `scenarios` all ask this function, so
 * they cannot disagree on what a proof is.
 */
export async function accountFor(
  context: Context,
  files: readonly WalkedFile[],
): Promise<readonly (WalkedFile & FileAccount)[]> {
  const task = { doing: 'looked at', unit: 'files', total: files.length };
  const identified = await perform(context, task, identifyAll(context.files, files));

  const backups = backupsAmong(identified);
  return identified.map((file) => (backups.has(file.path) ? { ...file, isBackup: true } : file));
}

/** A pause takes longer than a small file, so there is one only after this many. */
const FILES_PER_PAUSE = 200;

async function* identifyAll(
  disk: Files,
  files: readonly WalkedFile[],
): AsyncWork<readonly (WalkedFile & FileAccount)[]> {
  const identified: (WalkedFile & FileAccount)[] = [];
  for (const file of files) {
    const kind = plainKindOf(disk, file);
    const { path, realPath, isLink, isDangling } = file;
    identified.push(
      kind
        ? { path, realPath, isLink, isDangling, kind }
        : { ...file, ...(await identify(disk, file, 'whole file')) },
    );
    if (kind === undefined || identified.length % FILES_PER_PAUSE === 0) {
      yield identified.length;
    }
  }
  return identified;
}

/** Says what a small file is, unless it may have a declaration or an expectation, or is a form. */
function plainKindOf(disk: Files, { path }: WalkedFile): FileKind | undefined {
  const bytes = PROOF_FILE.test(path) ? undefined : disk.peek?.(path);
  const contents = bytes && scanPlainContents(searchedPart(path, bytes));
  const isPlain = contents && !mayHaveExpectation(path, contents) && !isAnswerForm(path, contents);
  return isPlain ? kindOf(path, contents) : undefined;
}

/** Two NULs in a row end the search of a file such as an image, whose name suggests no text. */
function searchedPart(path: string, bytes: Uint8Array): Uint8Array {
  const nul = bytes.indexOf(0);
  if (nul < 0 || isPlainText(path) || hasProofExtension(path)) {
    return bytes;
  }
  const run = bytes.findIndex((byte, index) => byte === 0 && bytes[index + 1] === 0);
  return run < 0 ? bytes : bytes.subarray(0, run + 2);
}

function mayHaveExpectation(path: string, { startText }: FileContents): boolean {
  return /expect\s*:/i.test(startText) && !/\.json$/i.test(path);
}

/** Whether `check` and `verify` try a file as a proof, as they do a likely but unreadable one. */
export function mayBeProof(file: FileAccount): boolean {
  const { path, kind } = file;
  if (kind === 'broken-link') {
    return hasProofExtension(path);
  }
  return kind === 'unreadable' ? isPlainText(path) : treatmentOf(file).isVerified === true;
}

/** Returns a note's entry for a file that is not checked, if the file may hide a proof. */
export function doubtAbout(file: FileAccount): SkippedFile | undefined {
  const { doubt, holdsProof = false } = treatmentOf(file);
  const reason = file.isBackup ? 'backup' : doubt;
  return reason && { file: file.path, reason, holdsProof };
}

/** Says what one file is, apart from whether it is a backup. */
export async function identify(
  files: Files,
  { path, isDangling }: { readonly path: string; readonly isDangling?: boolean },
  depth: SearchDepth,
): Promise<Omit<FileAccount, 'path'>> {
  if (isDangling) {
    return { kind: 'broken-link' };
  }
  if (PROOF_FILE.test(path)) {
    return { kind: 'proof' };
  }

  const contents = await scanContents(files.read(path, true), depth).catch(ignoreSystemError);
  if (contents === undefined) {
    return { kind: hasProofExtension(path) ? 'proof' : 'unreadable' };
  }

  const hasStrayExpectation =
    mayHaveExpectation(path, contents) && (await hasExpectationAtTop([contents.start]));
  return {
    kind: kindOf(path, contents),
    hasStrayExpectation,
    isForm: isAnswerForm(path, contents),
  };
}

const BACKUP_END = /(?:~|\.bak|\.orig|#)$/;
const BACKUP_NAME = /^(?:(.+)(?:~|\.bak|\.orig)|#(.+)#)$/;

/** Returns the paths of the backups. A file whose original is gone counts as a file of its own. */
function backupsAmong(files: readonly FileAccount[]): ReadonlySet<string> {
  const originals = new Map<string, FileAccount>();
  const backups = new Set<string>();

  const candidates = files.filter(
    (file) => mayBeProof(file) || file.kind === 'scenario' || BACKUP_END.test(file.path),
  );

  // A backup has a longer name than its original, which may turn out to be a backup itself.
  for (const file of candidates.toSorted((a, b) => a.path.length - b.path.length)) {
    const [, suffixed, enclosed] = BACKUP_NAME.exec(basename(file.path)) ?? [];
    const name = suffixed ?? enclosed;
    const original = name && originals.get(join(dirname(file.path), name));
    // A proof is no backup of a scenario, because then nothing would be checked in its place.
    if (original && (mayBeProof(original) || !mayBeProof(file))) {
      backups.add(file.path);
    } else if (mayBeProof(file) || file.kind === 'scenario') {
      originals.set(file.path, file);
    }
  }
  return backups;
}
