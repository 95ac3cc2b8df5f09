import type { Context } from '../../../../commands/framework/host/context.js';
import { exists } from '../../../../commands/framework/host/files.js';
import type { TaskList } from '../../tasks/task-list.js';
import { readAssignmentFile } from '../assignment-file.js';
import type { AssignmentOptions } from '../sheet-options.js';
import { savedTaskList } from '../task-sources.js';
import { type PlannedScoring, rescore } from './new-scoring.js';
import type { GradeOptions } from './options.js';
import { type SheetDoubts, seedTasks } from './seed-tasks.js';

/** What one run of `grade` is asked to do. */
export interface GradingJob extends GradedTasks {
  /** The assignment's file or seed, as it was typed. */
  readonly sheet: string;
  readonly options: GradeOptions;
}

interface GradedTasks {
  readonly list: TaskList;
  /** Set if there is no assignment file. */
  readonly doubts?: SheetDoubts;
  /** Set if the options change the scoring in the assignment file. */
  readonly scoring?: PlannedScoring | undefined;
  /** What the instructor must know about the options. */
  readonly note?: string | undefined;
}

/**
 * Parses the assignment file into a list of tasks, or else the options, if `sheet` is a seed.
 * @throws CommandError
 */
export async function openJob(
  context: Context,
  sheet: string,
  options: GradeOptions & AssignmentOptions,
): Promise<GradingJob> {
  const isSeed = /^\d{1,15}$/.test(sheet) && !(await exists(context.files, sheet));
  const tasks = isSeed
    ? seedTasks(Number(sheet), options)
    : await fileTasks(context, sheet, options);

  const { students, language } = tasks.list;
  return { ...tasks, sheet, options: { ...options, ...students, language } };
}

async function fileTasks(
  context: Context,
  path: string,
  options: GradeOptions & AssignmentOptions,
): Promise<GradedTasks> {
  const saved = await readAssignmentFile(context, path);
  const { file, scoring, note } = await rescore(context, path, saved, options);
  const { partial: _partial, points: _points, ...others } = options;
  return { list: savedTaskList(context, path, file, others), scoring, note };
}
