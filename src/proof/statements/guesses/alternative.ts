import type { ChainStatement } from '../statement.js';
import type { StatementTrials } from '../trials.js';

/** Another plausible reading of a statement, or of a part of it. */
export interface AlternativeReading {
  readonly statement: ChainStatement;
  /** Set if it also reads the file's definitions in another way. */
  readonly trials?: StatementTrials;
  /** What was assumed instead, and how to write the statement so that it has only one reading. */
  readonly assumed: string;
  readonly remedy: string;
  /** Whether it is likely enough that a false instance of it is worth a note. */
  readonly mayBeFalse?: boolean;
  /** Whether it could replace the statement if that is false. */
  readonly mayRescue?: boolean;
}
