import { dirname, resolve } from 'node:path';
import { isWithin } from '../../../../scenario/permissions.js';
import { visible } from '../../../../support/text/escape.js';
import { BUNDLED } from './bundled.js';
import type { ScenarioFile } from './search.js';

export const EXPECT_HINT =
  'to replay a proof, add a first line such as "# expect: accepted" or "# expect: rejected"';

/** Maximum number of files that a note lists. */
const MAX_FILES = 20;

/**
 * The notes on files that look as if they were checked, but are not.
 * @param files those that the search found, apart from scenarios
 * @param inputs the files and folders that scenarios name in their commands
 */
export function uncheckedNotes(
  files: readonly ScenarioFile[],
  inputs: ReadonlySet<string>,
): string {
  const isInput = (path: string): boolean =>
    inputs.has(path) || (dirname(path) !== path && isInput(dirname(path)));
  // The bundled folder has copies of some inputs at their former paths.
  const unchecked = files.filter(({ path }) => !isInput(resolve(path)) && !isWithin(BUNDLED, path));
  const note = (wanted: ScenarioFile['kind'], heading: string, hint: string): string => {
    const paths = unchecked.filter(({ kind }) => kind === wanted).map(({ path }) => visible(path));
    const more = paths.length > MAX_FILES ? [`… and ${paths.length - MAX_FILES} more`] : [];
    const lines = [`note: ${heading}:`, ...paths.slice(0, MAX_FILES), ...more, `hint: ${hint}`];
    return paths.length > 0 ? `${lines.join('\n  ')}\n` : '';
  };
  return (
    note('proof', 'no scenario checks these proofs', EXPECT_HINT) +
    note('renamed', 'these files are not replayed', 'use the extension .json, .chain or .proof')
  );
}
