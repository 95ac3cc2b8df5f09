import type { Context } from '../../../../commands/framework/host/context.js';
import { exists } from '../../../../commands/framework/host/files.js';
import type { TaskList } from '../../tasks/task-list.js';
import { readAssignmentFile } from '../assignment-file.js';
import type { AssignmentOptions } from '../sheet-options.js';
import { savedTaskList, typedTaskList } from '../task-sources.js';
import type { GradeOptions } from './options.js';

/** What one run of `grade` is asked to do. */
export interface GradingJob {
  /** The assignment's file or seed, as it was typed. */
  readonly sheet: string;
  readonly list: TaskList;
  /** Set if the tasks come from a seed. */
  readonly doubts: SeedDoubts | undefined;
  readonly options: GradeOptions;
}

/** With a seed, the instructor may have forgotten an option that the worksheet was made with. */
export interface SeedDoubts {
  /** True if no option says which exercises the worksheet had. */
  readonly mayBeShorter: boolean;
  /** True if no option implies answer forms, which edition 1 did not have. */
  readonly mayLackForms: boolean;
}

/**
 * Parses the assignment file into a list of tasks, or else the options, if `sheet` is a seed.
 * @throws CommandError
 */
export async function openJob(
  context: Context,
  sheet: string,
  typed: GradeOptions & AssignmentOptions,
): Promise<GradingJob> {
  const isSeed = /^\d{1,15}$/.test(sheet) && !(await exists(context.files, sheet));
  const list = isSeed
    ? typedTaskList({ ...typed, seed: Number(sheet) })
    : savedTaskList(context, sheet, await readAssignmentFile(context, sheet), typed);
  const doubts = isSeed ? doubtsAbout(typed) : undefined;
  return { sheet, list, doubts, options: { ...typed, ...list.students, language: list.language } };
}

function doubtsAbout(typed: GradeOptions & AssignmentOptions): SeedDoubts {
  const { exercises, count, single, edition, points, partial } = typed;
  return {
    mayBeShorter: (exercises ?? count ?? single) === undefined,
    mayLackForms: (edition ?? points ?? partial) === undefined,
  };
}
