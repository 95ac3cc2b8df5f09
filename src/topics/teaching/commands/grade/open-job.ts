import type { Context } from '../../../../commands/framework/host/context.js';
import { exists } from '../../../../commands/framework/host/files.js';
import type { TaskList } from '../../tasks/task-list.js';
import { readAssignmentFile } from '../assignment-file.js';
import type { AssignmentOptions } from '../sheet-options.js';
import { savedTaskList } from '../task-sources.js';
import type { GradeOptions } from './options.js';
import { type SheetDoubts, seedTasks } from './seed-tasks.js';

/** What one run of `grade` is asked to do. */
export interface GradingJob {
  /** The assignment's file or seed, as it was typed. */
  readonly sheet: string;
  readonly list: TaskList;
  /** Set if the tasks come from a seed. */
  readonly doubts: SheetDoubts | undefined;
  readonly options: GradeOptions;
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
  const { list, doubts } = isSeed
    ? seedTasks(Number(sheet), typed)
    : {
        list: savedTaskList(context, sheet, await readAssignmentFile(context, sheet), typed),
        doubts: undefined,
      };
  return { sheet, list, doubts, options: { ...typed, ...list.students, language: list.language } };
}
