import type { SkippedFile } from '../../../report/skipped-files.js';
import type { WalkedFile } from '../../framework/input/walk.js';
import type { InputError } from './input-errors.js';

/** What a file or a folder on the command line stands for. */
export interface Listing {
  /** The file itself, or the proofs in the folder. */
  readonly proofs: readonly ListedPath[];
  /** The other files and folders that the user must be told about. */
  readonly skipped: readonly ListedSkip[];
  /** The real paths of the folders that were entered. */
  readonly folders: readonly string[];
  /** The errors that are known before any check, such as a folder without a proof. */
  readonly errors: readonly InputError[];
  /** What to run instead, if a folder with proofs has scenarios. */
  readonly advice?: string | undefined;
}

export type ListedPath = Omit<WalkedFile, 'isDangling'>;

export interface ListedSkip extends SkippedFile {
  readonly realPath: string;
}
