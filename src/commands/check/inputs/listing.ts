import type { InputError } from './input-errors.js';
import type { UncheckedFile } from './unchecked-files.js';

/** What some operands stand for. */
export interface Listing {
  /** The operands, with each folder replaced by the proofs in it. */
  readonly paths: readonly string[];
  /** The other files in those folders. */
  readonly others: readonly UncheckedFile[];
  /** The errors that are known before any check, such as a folder without a proof. */
  readonly errors: readonly InputError[];
  /** What to run instead, if a folder with proofs has scenarios. */
  readonly advice?: readonly string[];
}
