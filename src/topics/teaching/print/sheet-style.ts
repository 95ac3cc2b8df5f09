import type { Names } from '../../../support/text/names.js';

/** How to print a worksheet. */
export interface SheetStyle {
  /** True to print the solutions, and false for the students' copy. */
  readonly isSolved: boolean;
  /** Where students answer. The default is files. */
  readonly answers?: 'files' | 'paper' | undefined;
  readonly paper: 'a4' | 'letter';
  /** Omits the seed, which (with the salt, if there is one) is enough to print the solution. */
  readonly hidesSeed?: boolean | undefined;
  /** Omits the edition, because the assignment file records it. */
  readonly hasAssignmentFile?: boolean | undefined;
  readonly naming?: Names | undefined;
  readonly course?: string | undefined;
  readonly date?: string | undefined;
}
