import { CommandError, usageError } from '../../../../commands/framework/command-error.js';
import { diagnosticOf } from '../../../../support/input/diagnostic.js';
import { count } from '../../../../support/text/count.js';
import { SHEET_LIMITS } from '../../exercise-types.js';
import { isTooLarge, type TaskList } from '../../tasks/task-list.js';
import { whyTextNeeded } from '../../tasks/why-text-needed.js';
import type { PrintRequest } from './request.js';
import type { SheetHome, SheetSource } from './source.js';

/** @throws CommandError if one of the tasks cannot be printed, or not in this format */
export function assertPrintable({ list, home }: SheetSource, { format }: PrintRequest): void {
  if (list.layout.answers === 'paper' && (format === 'form' || format === 'moodle')) {
    throw usageError(
      `the format ${format} cannot be answered on paper`,
      'remove --answers paper, or use pdf, html, latex or markdown',
    );
  }

  if (format === 'exam') {
    assertFitsExam(list);
  }

  if (list.tasks.some(isTooLarge)) {
    throw usageError(
      'these executions are too large to print',
      `use at most -n ${SHEET_LIMITS.processes} and -r ${SHEET_LIMITS.rounds}`,
    );
  }

  for (const task of list.tasks) {
    if (task.kind === 'generated' || task.text !== undefined) continue;
    const subject = whyTextNeeded(task.part);
    if (subject === undefined) continue;
    const message = `${task.name} needs a "text", because a worksheet has no words for ${subject}`;
    const hint = 'add "text" with the task, or "text": "" if you describe it somewhere else';
    const diagnostic = diagnosticOf('format.schema', task.definedAt?.(), message, hint);
    throw new CommandError(diagnostic, pathOf(home));
  }
}

/** @throws CommandError */
function assertFitsExam({ layout, tasks }: TaskList): void {
  if (layout.answers !== 'paper') {
    throw usageError(
      'the format exam is answered on paper, but this assignment is for answers in files',
      'create a new assignment for the exam, or add --answers paper to print the same exercises',
    );
  }

  const uncountable = tasks.find(({ points }) => !Number.isInteger(2 * points));
  if (uncountable) {
    throw usageError(
      `the exam class cannot count ${count(uncountable.points, 'point')}`,
      'give each exercise whole or half points',
    );
  }
}

function pathOf(home: SheetHome): string | undefined {
  if (home.kind === 'draft') return home.target.path;
  return home.kind === 'file' ? home.path : undefined;
}
