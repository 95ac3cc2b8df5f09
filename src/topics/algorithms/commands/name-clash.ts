import { usageError } from '../../../commands/framework/command-error.js';
import type { Context } from '../../../commands/framework/host/context.js';
import type { Files } from '../../../commands/framework/host/files.js';
import { BUNDLED_PREFIX, bundled } from '../algorithm/bundled/bundled.js';

const EXTENSIONS = ['py', 'ts', 'mts', 'cts', 'js', 'mjs', 'cjs'];

/** @throws CommandError if a bundled algorithm's name may also mean a file in the working folder */
export async function assertNoNameClash({ files }: Context, reference: string): Promise<void> {
  const file = bundled.has(reference) ? await clashingFile(files, reference) : undefined;
  if (file === undefined) return;
  throw usageError(
    `${reference} could mean the bundled algorithm or your file ${file}`,
    `write ${file} for your file, or ${BUNDLED_PREFIX}${reference} for the bundled algorithm`,
  );
}

/** The names that a shell may complete. A file takes the place of a name that it clashes with. */
export function algorithmCompletions(files: Files): Promise<readonly string[]> {
  const names = [...bundled.keys()];
  return Promise.all(names.map(async (name) => (await clashingFile(files, name)) ?? name));
}

async function clashingFile(files: Files, name: string): Promise<string | undefined> {
  const stems = new Set([name, name.replaceAll('-', '_')]);
  for (const file of [...stems].flatMap((stem) => EXTENSIONS.map((it) => `${stem}.${it}`))) {
    // A file that cannot be reached could not have been meant, whatever the reason.
    const status = await files.status(file).catch(() => undefined);
    if (status?.kind === 'file') return file;
  }
  return undefined;
}
