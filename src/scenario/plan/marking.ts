import { basename, dirname, join, relative } from 'node:path';
import { isWithin } from '../location.js';
import type { FoundFile, FoundProofFile } from './found.js';

/** How the author of a proof can say that it is not meant to be accepted. */
export type ProofMarking =
  /** By adding an `# expect` line. */
  | { readonly kind: 'comment' }
  /** By recording its check as a new scenario in `folder`. */
  | { readonly kind: 'recording'; readonly folder: string; readonly mayBeDocument: boolean };

/** Chooses a marking for each proof that has no `# expect` line. */
export function markingsFor(files: readonly FoundFile[]): ReadonlyMap<FoundFile, ProofMarking> {
  const scenarios = files.filter((file) => file.kind === 'scenario');
  // A comment in a file that a scenario generates would make that file stale.
  const generated = new Set(
    scenarios.flatMap(({ paths }) => paths.figures.map(({ real }) => real)),
  );
  const takenFolders = new Set(files.map(({ path }) => dirname(path)));

  const markings = new Map<FoundFile, ProofMarking>();
  for (const file of files) {
    if (file.kind !== 'proof' || file.comments.expectation) {
      continue;
    }
    if (file.form === 'commentable' && !generated.has(file.real)) {
      markings.set(file, { kind: 'comment' });
      continue;
    }
    const folder = freeName(recordingFolder(file), takenFolders);
    takenFolders.add(folder);
    markings.set(file, { kind: 'recording', folder, mayBeDocument: file.form === 'in-text' });
  }
  return markings;
}

/**
 * Returns a folder such as `checks/week1-mistake-txt` for `week1/mistake.txt`. It lies inside the
 * folder that was searched, so that the same search finds the new scenario.
 */
function recordingFolder({ path, searchedFolder = '.' }: FoundProofFile): string {
  const isInChecks = basename(searchedFolder) === 'checks';
  const checks = isInChecks ? searchedFolder : join(searchedFolder, 'checks');
  const name = isWithin(searchedFolder, path) ? relative(searchedFolder, path) : basename(path);
  return join(checks, name.replace(/[./\\]/g, '-'));
}

function freeName(name: string, taken: ReadonlySet<string>): string {
  let candidate = name;
  for (let number = 2; taken.has(candidate); number++) {
    candidate = `${name}-${number}`;
  }
  return candidate;
}
