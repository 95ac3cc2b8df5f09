import { usageError } from '../../../commands/framework/command-error.js';
import type { Context } from '../../../commands/framework/host/context.js';
import { perform } from '../../../commands/framework/host/perform.js';
import type { Roster } from '../class/roster.js';
import { type SheetVariants, variantsOf } from '../class/variants.js';
import { isGenerated, type TaskList } from '../tasks/task-list.js';
import { worksheet } from '../worksheet.js';

/** Maximum number of generated exercises across all worksheets of a class. */
const MAX_EXERCISES = 20_000;

/**
 * The worksheet for a list of tasks, with a variant for each one that the class needs.
 * @throws CommandError
 */
export function generateSheets(
  context: Context,
  list: TaskList,
  roster: Roster | undefined,
): Promise<SheetVariants> {
  const first = worksheet(list);
  if ('impossible' in first) {
    throw usageError(
      `cannot build the "${first.impossible.type}" exercise from this chain`,
      'change --strategy, --seed or --exercises',
    );
  }

  const total = variantCount(list, roster);
  if (total > 1 && !list.generator.rules.hasVariants) {
    throw usageError('edition 1 has no variants', 'add --variants 1');
  }
  const copies = Math.max(total, roster?.students.length ?? 0);
  if (copies * list.tasks.filter(isGenerated).length > MAX_EXERCISES) {
    throw usageError(`a class is limited to ${MAX_EXERCISES} exercises across all worksheets`);
  }
  return perform(context, { doing: 'made', unit: 'worksheets', total }, variantsOf(first, total));
}

/** Only generated exercises differ between variants. */
export function variantCount({ tasks, students }: TaskList, roster: Roster | undefined): number {
  return tasks.some(isGenerated) ? (roster?.variants ?? students.variants ?? 1) : 1;
}
