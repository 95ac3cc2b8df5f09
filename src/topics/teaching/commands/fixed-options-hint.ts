import { plural } from '../../../support/text/count.js';
import { list } from '../../../support/text/list.js';

/** The options that change the scoring but no exercise, each with its field in the file. */
const SCORING_FIELDS: Readonly<Record<string, string>> = {
  points: '"points" (see "sameview schema assignment")',
  partial: '"partial": true under "worksheet"',
};

/** Says what to do instead of typing options that the assignment file at `path` determines. */
export function fixedOptionsHint(path: string, names: readonly string[]): string {
  const removal = `remove ${plural(names.length, 'that option', 'those options')}`;
  const fields = names.flatMap((name) => SCORING_FIELDS[name] ?? []);
  if (fields.length === 0) {
    return removal;
  }
  return `${removal}; to change the scoring, set ${list(fields)} in ${path}`;
}
