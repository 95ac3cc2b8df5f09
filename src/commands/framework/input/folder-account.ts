import { basename, dirname, join } from 'node:path';
import type { SkippedFile } from '../../../report/skipped-files.js';
import { hasExpectationAtTop, PROOF_FILE } from '../../../scenario/proof-comments.js';
import type { Context } from '../host/context.js';
import { type Files, ignoreSystemError } from '../host/files.js';
import { performEach } from '../host/perform.js';
import { type SearchDepth, scanContents } from './file-contents.js';
import { type FileKind, hasProofExtension, isPlainText, kindOf, treatmentOf } from './file-kind.js';
import type { WalkedFile } from './walk.js';

/** What a file is. */
export interface FileAccount {
  readonly path: string;
  readonly kind: FileKind;
  /** Whether it starts with an `# expect` comment, although its name keeps that from counting. */
  readonly hasStrayExpectation?: boolean;
  /** Whether it is an editor's or a merge tool's copy of a proof or a scenario next to it. */
  readonly isBackup?: boolean;
}

/**
 * Says what each file in a folder is. `check`, `verify` and `scenarios` all ask this function, so
 * they cannot disagree on what a proof is.
 */
export async function accountFor(
  context: Context,
  files: readonly WalkedFile[],
  depth: SearchDepth = 'whole file',
): Promise<readonly (WalkedFile & FileAccount)[]> {
  const task = { doing: 'looked at', unit: 'files' };
  const identified = await performEach(context, task, files, async (file) => ({
    ...file,
    ...(await identify(context.files, file, depth)),
  }));

  const backups = backupsAmong(identified);
  return identified.map((file) => ({ ...file, isBackup: backups.has(file.path) }));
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
  { path, isDangling }: WalkedFile,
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

  const mayHaveExpectation = /expect\s*:/i.test(contents.startText) && !/\.json$/i.test(path);
  const hasStrayExpectation = mayHaveExpectation && (await hasExpectationAtTop([contents.start]));
  return { kind: kindOf(path, contents), hasStrayExpectation };
}

const BACKUP_NAME = /^(?:(.+)(?:~|\.bak|\.orig)|#(.+)#)$/;

/** Returns the paths of the backups. A file whose original is gone counts as a file of its own. */
function backupsAmong(files: readonly FileAccount[]): ReadonlySet<string> {
  const originals = new Map<string, FileAccount>();
  const backups = new Set<string>();

  // A backup has a longer name than its original, which may turn out to be a backup itself.
  for (const file of files.toSorted((a, b) => a.path.length - b.path.length)) {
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
