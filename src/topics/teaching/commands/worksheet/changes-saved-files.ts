import type { Files } from '../../../../commands/framework/host/files.js';
import { bytesAt } from '../../../../commands/framework/output/regular-files.js';
import { readableText } from '../../../../support/input/bytes.js';
import type { SavePlan } from './save-plan.js';

/** Whether carrying out a plan would change the assignment file or the saved roster. */
export async function changesSavedFiles(files: Files, plan: SavePlan): Promise<boolean> {
  const { assignment, rosterReference, savedRoster } = plan;
  if (assignment || rosterReference) {
    return true;
  }
  if (!savedRoster) {
    return false;
  }

  const saved = await bytesAt(files, savedRoster.path);
  return !saved || sortedRows(readableText(saved)) !== sortedRows(savedRoster.table);
}

/** The order of the rows does not matter, and Git may have changed their line ends. */
function sortedRows(table: string): string {
  return table.trim().split(/\r?\n/).sort().join('\n');
}
