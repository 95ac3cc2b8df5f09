/* The two sources of a task list: the options on a command line, and an assignment file. */

import { dirname, isAbsolute, join } from 'node:path';
import { CommandError, usageError } from '../../../commands/framework/command-error.js';
import type { Context } from '../../../commands/framework/host/context.js';
import type { AssignmentFile } from '../tasks/assignment-data.js';
import { type ExerciseEntry, entriesOf, entryTask } from '../tasks/exercise-entry.js';
import { FIXED_OPTIONS } from '../tasks/saved-sheet.js';
import type { TaskList } from '../tasks/task-list.js';
import { taskListOf } from '../tasks/task-list-of.js';
import { flagsOf } from './assignment-file.js';
import { fixedOptionsHint } from './fixed-options-hint.js';
import type { AssignmentOptions } from './sheet-options.js';

/**
 * The tasks that these options describe.
 * @throws CommandError
 */
export function typedTaskList(options: AssignmentOptions): TaskList {
  const tasks = typedEntries(options).map((entry, index) => {
    const task = entryTask(entry, index, options);
    if (!('kind' in task)) throw new CommandError(task);
    return task;
  });
  return taskListOf(tasks, options);
}

/** @throws CommandError if `--points` does not fit the exercises */
export function typedEntries(options: AssignmentOptions): readonly ExerciseEntry[] {
  const entries = entriesOf(options);
  if ('pointsFault' in entries) throw usageError(`--points ${entries.pointsFault}`);
  return entries;
}

/**
 * The tasks in the file at `path`. Typed options may change their layout and their class.
 * @throws CommandError if a typed option would change the tasks or their grading
 */
export function savedTaskList(
  context: Context,
  path: string,
  { fields, tasks }: AssignmentFile,
  typed: AssignmentOptions,
): TaskList {
  const { worksheet, title, first, hints } = fields;
  if (worksheet === undefined) context.assertApplicable('assignment');
  // Only a worksheet has printed its numbering.
  const open = worksheet === undefined ? ['first', 'firstProcess'] : [];
  const fixed = FIXED_OPTIONS.filter((name) => name in typed && !open.includes(name));
  if (fixed.length > 0) {
    throw usageError(`${path} already determines ${flagsOf(fixed)}`, fixedOptionsHint(fixed));
  }

  const roster = worksheet?.roster;
  const savedRoster =
    roster === undefined || isAbsolute(roster) ? roster : join(dirname(path), roster);
  const shared = { ...worksheet, ...typed, roster: typed.roster ?? savedRoster, savedRoster };
  const statedFirst = worksheet === undefined ? first : undefined;
  return taskListOf(tasks, shared, { savedTitle: title, statedFirst, hints });
}
