import { usageError } from '../../../../commands/framework/command-error.js';
import type { Context } from '../../../../commands/framework/host/context.js';
import { assertNotInScenario } from '../../../../commands/framework/host/host.js';
import { isRegularOrMissing } from '../../../../commands/framework/output/regular-files.js';
import { bytesOf } from '../../../../support/input/bytes.js';
import type { AssignmentData, AssignmentFile } from '../../tasks/assignment-data.js';
import { isGenerated } from '../../tasks/task-list.js';
import type { WorksheetOptions } from './request.js';
import type { SheetSource } from './source.js';

/**
 * Turns an assignment file into a draft in which one exercise is going to be replaced.
 * @param redraw the number of that exercise, counted from 1
 * @throws CommandError
 */
export async function sourceToRedraw(
  context: Context,
  source: SheetSource,
  redraw: number,
  { output }: WorksheetOptions,
): Promise<SheetSource> {
  const { files } = context;
  const { list, home } = source;
  assertNotInScenario(context, '--redraw');
  if (home.kind !== 'file' || home.path === '-' || !(await isRegularOrMissing(files, home.path))) {
    throw usageError(
      '--redraw requires an assignment file, in which it saves the new exercise',
      'pass the file NAME.assignment.json that was written with the worksheet',
    );
  }
  if (output === '-') {
    throw usageError('--redraw requires -o', 'name the file for the changed worksheet');
  }
  const task = list.tasks[redraw - 1];
  if (task === undefined || !isGenerated(task)) {
    const numbers = list.tasks.flatMap((other, i) => (isGenerated(other) ? i + 1 : []));
    const hint = numbers.length > 0 ? `the generated ones are ${numbers.join(', ')}` : undefined;
    throw usageError(`${home.path} has no generated exercise ${redraw}`, hint);
  }

  // An input can only be edited with `replace`.
  const { path, file: earlier } = home;
  const original = await files.readWhole(path);
  const write = (text: string): Promise<void> => files.replace(path, original, bytesOf(text));
  const target = { path, read: async () => original, write };
  return { ...source, home: { kind: 'draft', target, earlier, data: inVersion2(earlier), redraw } };
}

/** Only version 2 lists its exercises as parts, which can have draws. */
function inVersion2({ fields, entries }: AssignmentFile): AssignmentData {
  const moved = { exercises: undefined, count: undefined, points: undefined };
  const worksheet = fields.worksheet && { ...fields.worksheet, ...moved };
  return { ...fields, version: 2, worksheet, parts: entries };
}
