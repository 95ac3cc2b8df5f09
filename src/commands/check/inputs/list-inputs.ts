import type { Context } from '../../framework/host/context.js';
import { isFolder } from '../../framework/host/files.js';
import type { Listing } from './listing.js';
import type { InputPolicy } from './policy.js';

/** What the operands of `check` or `verify` stand for. */
export interface ProofInputs extends Listing {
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
  policy: InputPolicy,
): Promise<ProofInputs> {
  const listings: Listing[] = [];
  let namesFiles = operands.length > 1;
  for (const operand of operands) {
    if (await isFolder(context.files, operand)) {
      const { listFolder } = await import('./folder-proofs.js');
      listings.push(await listFolder(context, operand, policy));
      namesFiles = true;
    } else {
      listings.push({ paths: [operand], others: [], errors: [] });
    }
  }

  const listing = {
    paths: listings.flatMap(({ paths }) => paths),
    others: listings.flatMap(({ others }) => others),
    errors: listings.flatMap(({ errors }) => errors),
  };
  const isGiven = operands.length > 0;
  if (!namesFiles) {
    return { ...listing, isGiven, namesFiles };
  }
  const { withEachFileOnce } = await import('./distinct-files.js');
  const advice = [...new Set(listings.flatMap((listed) => listed.advice ?? []))];
  return {
    ...(await withEachFileOnce(context.files, listing, operands)),
    advice,
    isGiven,
    namesFiles,
  };
}
