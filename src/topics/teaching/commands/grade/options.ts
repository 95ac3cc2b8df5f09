import { formatOf } from '../../../../commands/options/specs/output.js';
import type { Reporter } from '../../../../commands/options/specs/reporter.js';
import type { FeedbackHints } from '../../grading/assignment.js';
import type { RosterChoice, TaskList } from '../../tasks/task-list.js';

export const TABLE_FORMATS = ['csv', 'json', 'excel'] as const;
export type TableFormat = (typeof TABLE_FORMATS)[number];

/** How to grade, and what to write. What is graded is in the `TaskList`. */
export interface GradeOptions extends RosterChoice {
  readonly language?: TaskList['language'];
  readonly trust?: true | undefined;
  readonly single?: true | undefined;
  readonly python?: string | undefined;
  readonly authors?: string | undefined;
  readonly why?: true | undefined;
  readonly overrides?: string | undefined;
  readonly gradebook?: string | undefined;
  readonly strict?: true | undefined;
  readonly reporter: Reporter;
  readonly output?: string | undefined;
  readonly format?: TableFormat | undefined;
  readonly feedback?: string | undefined;
  readonly hints?: FeedbackHints | undefined;
}

/** A table that people are going to edit or to read in their language is for a spreadsheet. */
export function tableFormat({
  format,
  output = '-',
  overrides,
  language,
}: GradeOptions): TableFormat {
  const found = formatOf(TABLE_FORMATS, { format, output });
  return format === undefined && found === 'csv' && (overrides ?? language) ? 'excel' : found;
}
