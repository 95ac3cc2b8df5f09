import { CHECK_OPTIONS } from '../check/option-table.js';
import { optionFrom } from '../framework/declare/option.js';

export function claimOption() {
  return optionFrom(CHECK_OPTIONS.claim);
}

export function whyOption() {
  return optionFrom(CHECK_OPTIONS.why);
}
