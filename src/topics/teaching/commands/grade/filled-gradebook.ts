import { basename, dirname, join } from 'node:path';
import type { Files } from '../../../../commands/framework/host/files.js';
import { list } from '../../../../support/text/list.js';
import { readTable, type SavedTable } from '../../class/table.js';
import { fillGradebook } from '../../gradebook/fill-gradebook.js';
import { changesFrom, withManualEdits } from '../../gradebook/manual-edits.js';
import type { PlatformGradebook } from '../../gradebook/platform-gradebook.js';
import type { Gradebook } from '../../grading/grade.js';
import { backUp } from './outputs.js';

/**
 * Fills in the Moodle or Canvas export `sheet`, which was read from `path`, with the grades in
 * `book`. Saves it as FILE-filled.csv, and returns a report.
 *
 * A hidden file records what was computed, so that the next run can tell which cells were edited by
 * hand. Without that record, an edit looks like an outdated result, so every cell is recomputed.
 */
export async function writeFilled(
  files: Files,
  path: string,
  sheet: PlatformGradebook,
  book: Gradebook,
): Promise<string> {
  const target = `${path.replace(/\.csv$/i, '')}-filled.csv`;
  const baselinePath = join(dirname(target), `.${basename(target)}.computed`);
  for (const it of [target, baselinePath]) await files.assertWritable(it);
  const computed = fillGradebook(sheet, book);
  const [edited, baseline] = [await tableAt(files, target), await tableAt(files, baselinePath)];
  const { rows, names } =
    edited && baseline
      ? withManualEdits(sheet, computed.rows, edited, baseline)
      : { rows: computed.rows, names: [] };
  const changes = edited && !baseline ? changesFrom(sheet, rows, edited) : [];
  const text = sheet.format(rows);
  const before = sheet.format(baseline?.rows.map((it) => it.cells) ?? []);
  const copy = await backUp(files, target, text, before);
  await files.write(target, (sink) => sink.write(text));
  await files.write(baselinePath, (sink) => sink.write(sheet.format(computed.rows)));
  return [
    `${target}: ${computed.report}`,
    names.length > 0 && `Your edits for ${list(names)} were kept. Empty a cell to recompute it.`,
    changes.length > 0 &&
      `There is no record of the last run, so these entries were recomputed: ${list(changes)}.`,
    copy && `The previous file is saved as ${copy}.`,
  ]
    .filter(Boolean)
    .join(' ');
}

/** Undefined if there is no readable table. `backUp` then saves whatever is there. */
async function tableAt(files: Files, path: string): Promise<SavedTable | undefined> {
  const found = await files.status(path).catch(() => undefined);
  const bytes = found?.kind === 'file' && (await files.readWhole(path).catch(() => undefined));
  const table = bytes ? await readTable(bytes) : undefined;
  return table?.kind === 'table' ? table : undefined;
}
