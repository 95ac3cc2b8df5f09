import type { Reading } from '../../../support/input/reading.js';
import type { Pause } from '../../../support/work.js';
import type { PartNames } from '../submissions/sections.js';
import type { TextPart } from './assignment.js';

/** What one student had to submit, and how to read it. */
export interface StudentTask {
  readonly parts: readonly TextPart[];
  readonly names: PartNames;
  /** Creates the parsing mode (strict or lenient) for one text, which also collects notes on it. */
  readonly reading: () => Reading;
  /** The number of the first process, if the instructor has stated it. */
  readonly statedFirst: number | undefined;
  readonly pause?: Pause | undefined;
}
