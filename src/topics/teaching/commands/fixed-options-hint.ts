import { plural } from '../../../support/text/count.js';

/** The options that change the scoring but no exercise. `grade` saves them in the file. */
const SCORING_OPTIONS: readonly string[] = ['points', 'partial'];

/** Says what to do instead of typing options that an assignment file determines. */
export function fixedOptionsHint(names: readonly string[]): string {
  const removal = `remove ${plural(names.length, 'that option', 'those options')}`;
  if (!names.some((name) => SCORING_OPTIONS.includes(name))) {
    return removal;
  }
  return `${removal}; "sameview grade" can change the scoring, and saves it in the file`;
}
