import { CommandError, usageError } from '../../../../commands/framework/command-error.js';
import { diagnosticOf } from '../../../../support/input/diagnostic.js';
import { SHEET_LIMITS } from '../../exercise-types.js';
import { isNamedPart, modelOfTask, type SheetTask } from '../../tasks/task-list.js';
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

function pathOf(home: SheetHome): string | undefined {
  if (home.kind === 'draft') return home.target.path;
  return home.kind === 'file' ? home.path : undefined;
}

/** A named part may have any size, because it is printed without diagrams if necessary. */
function isTooLarge(task: SheetTask): boolean {
  if (isNamedPart(task)) return false;
  const { n = 0, rounds = 0 } = modelOfTask(task) ?? {};
  return n > SHEET_LIMITS.processes || rounds > SHEET_LIMITS.rounds;
}
