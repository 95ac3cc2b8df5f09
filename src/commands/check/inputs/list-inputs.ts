import type { SkippedFile } from '../../../report/skipped-files.js';
import type { Context } from '../../framework/host/context.js';
import { isFolder } from '../../framework/host/files.js';
import type { FolderOptions } from './folder-proofs.js';
import type { InputError } from './input-errors.js';
import type { Listing } from './listing.js';

/** What the operands of `check` or `verify` stand for. */
export interface ProofInputs {
  /** The operands, with each folder replaced by the proofs in it. */
  readonly paths: readonly string[];
  /** What else is in those folders, as far as the user must be told about it. */
  readonly skipped: readonly SkippedFile[];
  /** The errors that are known before any check, such as a folder without a proof. */
  readonly errors: readonly InputError[];
  /** What to run instead, if a folder with proofs has scenarios. */
  readonly advice: readonly string[];
  /** Whether there is any operand. Without one, `check` generates its chain or reads a pipe. */
  readonly isGiven: boolean;
  /** Whether even a single verdict must name its file, as it must for one in a folder. */
  readonly namesFiles: boolean;
}

/**
 * Lists the inputs of a command, and each file only once.
 * @param operands files, folders, `-` or chains in quotes
 */
export async function listInputs(
  context: Context,
  operands: readonly string[],
  options: FolderOptions,
): Promise<ProofInputs> {
  const [first] = operands;
  const isGiven = first !== undefined;
  const namesFiles = operands.length > 1 || (isGiven && (await isFolder(context.files, first)));
  if (!namesFiles) {
    return { paths: operands, skipped: [], errors: [], advice: [], isGiven, namesFiles };
  }

  const { listOperand, withEachFileOnce } = await import('./distinct-files.js');
  // A file that is only looked at, such as a log, must not make `--watch` run again.
  const unwatched = { ...context, files: context.unwatchedFiles ?? context.files };
  const listings: Listing[] = [];
  for (const operand of operands) {
    if (await isFolder(context.files, operand)) {
      const { listFolder } = await import('./folder-proofs.js');
      listings.push(await listFolder(unwatched, operand, options));
    } else {
      listings.push(await listOperand(context.files, operand));
    }
  }

  return {
    ...withEachFileOnce(listings, operands),
    errors: listings.flatMap(({ errors }) => errors),
    advice: [...new Set(listings.flatMap(({ advice }) => advice ?? []))],
    isGiven,
    namesFiles,
  };
}
