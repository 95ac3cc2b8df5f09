import type { Context } from '../../../commands/framework/host/context.js';
import { bundled } from '../algorithm/bundled/bundled.js';

const EXTENSIONS = ['py', 'ts', 'mts', 'js', 'mjs', 'cjs'];

/** A warning if a bundled algorithm was run, but the user may have meant a file with its name. */
export async function nameClashNotes(
  { files }: Context,
  reference: string,
): Promise<readonly string[]> {
  if (!bundled.has(reference)) return [];
  const names = [reference, reference.replaceAll('-', '_')];
  for (const file of names.flatMap((name) => EXTENSIONS.map((it) => `${name}.${it}`))) {
    // The file is only a hint, so it does not matter why it cannot be found.
    const status = await files.status(file).catch(() => undefined);
    if (status?.kind === 'file')
      return [
        `Note: this is the bundled algorithm ${reference}, not your file. ` +
          `To test that file, write ${file}.`,
      ];
  }
  return [];
}

/** Writes that warning to standard error. */
export async function warnOfNameClash(context: Context, reference: string): Promise<void> {
  for (const note of await nameClashNotes(context, reference)) await context.note(`${note}\n`);
}
