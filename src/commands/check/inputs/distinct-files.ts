import { basename, dirname, join, resolve } from 'node:path';
import { exists, type Files } from '../../framework/host/files.js';
import type { Listing } from './listing.js';
import type { UncheckedFile } from './unchecked-files.js';

/** Merges the paths that lead to the same file, and sets the backups of checked files aside. */
export async function withEachFileOnce(
  files: Files,
  listing: Listing,
  operands: readonly string[],
): Promise<Listing> {
  const named = new Set(operands);
  const checked = new Map<string, string>();
  for (const path of listing.paths) {
    const identity = await identityOf(files, path);
    const earlier = checked.get(identity);
    if (earlier === undefined || (named.has(path) && !named.has(earlier))) {
      checked.set(identity, path);
    }
  }

  const others = new Map<string, UncheckedFile>();
  for (const other of listing.others) {
    const identity = await identityOf(files, other.file);
    if (!checked.has(identity) && !others.has(identity)) {
      others.set(identity, other);
    }
  }

  // A backup has a longer name than its original, whose own fate must be known first.
  const candidates = [
    ...[...checked].filter(([, path]) => !named.has(path)),
    ...[...others].map(([identity, { file }]) => [identity, file] as const),
  ].sort(([, a], [, b]) => basename(a).length - basename(b).length);
  for (const [identity, file] of candidates) {
    const original = originalOf(file);
    const originalIdentity = original && (await identityOf(files, original));
    if (originalIdentity && originalIdentity !== identity && checked.has(originalIdentity)) {
      checked.delete(identity);
      others.set(identity, { file, reason: 'backup' });
    }
  }
  return { paths: [...checked.values()], others: [...others.values()], errors: listing.errors };
}

/** Returns the same string for all paths to a file. Any other operand is only equal to itself. */
async function identityOf(files: Files, path: string): Promise<string> {
  if (path === '-' || !(await exists(files, path))) {
    return path;
  }
  return (await files.realPath?.(path)) ?? resolve(files.directory, path);
}

const BACKUP_NAME = /^(?:(.+)(?:~|\.bak|\.orig)|#(.+)#)$/;

/** Returns the file of which a path would be an editor's or a merge tool's backup. */
function originalOf(path: string): string | undefined {
  const [, suffixed, enclosed] = BACKUP_NAME.exec(basename(path)) ?? [];
  const name = suffixed ?? enclosed;
  return name && join(dirname(path), name);
}
