import { usageError } from '../../../commands/framework/command-error.js';
import type { Context } from '../../../commands/framework/host/context.js';
import { BUNDLED_PREFIX, bundled } from '../algorithm/bundled/bundled.js';

const EXTENSIONS = ['py', 'ts', 'mts', 'cts', 'js', 'mjs', 'cjs'];

/** @throws CommandError if a bundled algorithm's name may also mean a file in the working folder */
export async function assertNoNameClash({ files }: Context, reference: string): Promise<void> {
  if (!bundled.has(reference)) return;

  const names = new Set([reference, reference.replaceAll('-', '_')]);
  for (const file of [...names].flatMap((name) => EXTENSIONS.map((it) => `${name}.${it}`))) {
    // A file that cannot be reached could not have been meant, whatever the reason.
    const status = await files.status(file).catch(() => undefined);
    if (status?.kind !== 'file') continue;
    throw usageError(
      `${reference} could mean the bundled algorithm or your file ${file}`,
      `write ${file} for your file, or ${BUNDLED_PREFIX}${reference} for the bundled algorithm`,
    );
  }
}
