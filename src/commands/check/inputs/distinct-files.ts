import { basename, dirname, join } from 'node:path';
import type { SkippedFile } from '../../../report/skipped-files.js';
import { exists, type Files, realPathIn } from '../../framework/host/files.js';
import type { ListedPath, Listing } from './listing.js';

/** Returns the listing of an operand that is no folder. It need not be a file either. */
export async function listOperand(files: Files, path: string): Promise<Listing> {
  return { proofs: [await listedPath(files, path)], skipped: [], folders: [], errors: [] };
}

async function listedPath(files: Files, path: string): Promise<ListedPath> {
  if (path === '-' || !(await exists(files, path))) {
    return { path, realPath: path, isLink: false };
  }

  const realPath = await realPathIn(files, path);
  const realFolder = await realPathIn(files, dirname(path));
  return { path, realPath, isLink: realPath !== join(realFolder, basename(path)) };
}

/** Merges the paths that lead to the same file. What one listing checks, no other one skips. */
export function withEachFileOnce(
  listings: readonly Listing[],
  operands: readonly string[],
): { readonly paths: readonly string[]; readonly skipped: readonly SkippedFile[] } {
  const named = new Set(operands);
  // A file's own path is better than a link to it, because GitHub cannot annotate a link.
  const preference = ({ path, isLink }: ListedPath): number =>
    (named.has(path) ? 2 : 0) + (isLink ? 0 : 1);

  const checked = new Map<string, ListedPath>();
  for (const proof of listings.flatMap(({ proofs }) => proofs)) {
    const earlier = checked.get(proof.realPath);
    if (earlier === undefined || preference(proof) > preference(earlier)) {
      checked.set(proof.realPath, proof);
    }
  }

  const accountedFor = new Set([...checked.keys(), ...listings.flatMap(({ folders }) => folders)]);
  const skipped: SkippedFile[] = [];
  for (const { realPath, ...file } of listings.flatMap((listing) => listing.skipped)) {
    if (!accountedFor.has(realPath)) {
      accountedFor.add(realPath);
      skipped.push(file);
    }
  }
  return { paths: [...checked.values()].map(({ path }) => path), skipped };
}
