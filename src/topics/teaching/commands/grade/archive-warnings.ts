import { groupBy } from '../../../../support/collections/groups.js';
import { quote } from '../../../../support/text/json.js';
import type { SubmittedFile } from '../../submissions/submission.js';

/** Returns the warnings about the names in an archive, with at most one of each kind. */
export function archiveWarnings(files: readonly SubmittedFile[]): readonly string[] {
  const warnings: string[] = [];

  const legacy = files.find((file) => file.hasLegacyName);
  if (legacy) {
    warnings.push(
      `Names in the archive that are not in UTF-8, such as ${quote(legacy.path)}, were read as ` +
        'code page 437. If they look wrong, create the archive again with UTF-8 names.',
    );
  }

  const [repeated, ...others] = [...groupBy(files, (file) => file.path)]
    .filter(([, copies]) => copies.length > 1)
    .map(([path]) => path);
  if (repeated !== undefined) {
    const more = others.length > 0 ? ', and of other files too' : '';
    warnings.push(
      `The archive has more than one copy of ${quote(repeated)}${more}. Check that the copies ` +
        'are from the same student, and remove the outdated ones.',
    );
  }
  return warnings;
}
