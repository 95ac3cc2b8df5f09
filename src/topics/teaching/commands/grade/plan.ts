import { resolve } from 'node:path';
import type { Context } from '../../../../commands/framework/host/context.js';
import { type Files, unwritable } from '../../../../commands/framework/host/files.js';
import { type Gradebook, withGradeWarnings } from '../../grading/gradebook.js';
import type { ClassAssignment } from './class-assignment.js';
import { type PlannedFeedback, planFeedback } from './feedback-files.js';
import { planFilled } from './filled-gradebook.js';
import type { PlannedScoring } from './new-scoring.js';
import type { PlannedTable } from './recorded-table.js';
import { regrade } from './regrade.js';
import { planTable } from './save-table.js';
import { tableModeOf } from './table-mode.js';

/** Everything that one run of `grade` is going to write and to say. */
export interface GradingPlan {
  /** The final grades, with the messages for the instructor. */
  readonly book: Gradebook;
  readonly feedback: PlannedFeedback | undefined;
  /** The Moodle or Canvas export of `--gradebook`, filled in. */
  readonly filled: PlannedTable | undefined;
  readonly table: PlannedTable | undefined;
  /** The saved decisions on authors, if this run adds to them. */
  readonly authors: PlannedTable | undefined;
  /** The assignment file, if this run changes its scoring. */
  readonly scoring: PlannedScoring | undefined;
}

/**
 * Applies the manual edits to the computed grades, and prepares every output. It writes nothing.
 * @throws CommandError if an edit would be lost, or a table cannot be written
 */
export async function planGrading(
  context: Context,
  job: ClassAssignment,
  computed: Gradebook,
): Promise<GradingPlan> {
  const { files } = context;
  const { options, scoring } = job;
  const authors = job.authors.update;
  const mode = await tableModeOf(files, options);
  const regraded = await regrade(context, computed, mode);

  const feedback =
    options.feedback === undefined
      ? undefined
      : await planFeedback(files, options.feedback, regraded.book);
  const filled =
    options.gradebook === undefined
      ? undefined
      : await planFilled(files, options.gradebook, regraded.book);
  // A table in JSON includes the messages about the other files.
  const warned = withGradeWarnings(regraded.book, feedback?.message, filled?.message);
  const table = await planTable(files, { ...regraded, book: warned }, mode);

  assertDistinct(files, [
    options.feedback,
    filled?.path,
    table?.path,
    authors?.path,
    scoring?.path,
  ]);
  const book = withGradeWarnings(warned, table?.message);
  return { book, feedback, filled, table, authors, scoring };
}

function assertDistinct({ directory }: Files, outputs: readonly (string | undefined)[]): void {
  const seen = new Set<string>();
  for (const path of outputs.filter((output) => output !== undefined)) {
    const absolute = resolve(directory, path);
    if (seen.has(absolute)) throw unwritable(path, 'two outputs have this name', 'rename one');
    seen.add(absolute);
  }
}
