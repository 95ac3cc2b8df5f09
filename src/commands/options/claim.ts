import { CHECK_OPTIONS } from '../check/option-table.js';
import { optionFrom } from '../framework/declare/option.js';

/** `--claim` for `merge`, whose shards are never sketches. */
export function claimOption() {
  const description = 'require the whole bound, or only valid links';
  return optionFrom({ ...CHECK_OPTIONS.claim, description });
}

export function whyOption() {
  return optionFrom(CHECK_OPTIONS.why);
}
