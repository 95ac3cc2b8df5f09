import { resolve } from 'node:path';
import type { Files } from '../../../../commands/framework/host/files.js';
import { isRegularOrMissing } from '../../../../commands/framework/output/regular-files.js';
import { type GradeOptions, type TableFormat, tableFormat } from './options.js';

/** Which grade tables a run reads and writes, and the format of the new one. */
export interface TableMode {
  /** The table whose manual edits are kept. */
  readonly overrides: string | undefined;
  /** What the new table replaces. Undefined for standard output. */
  readonly output: string | undefined;
  /** Whether only `-o` names `overrides`. Its edits must then be clearly for this assignment. */
  readonly isImplied: boolean;
  /** Whether the table with the edits is the one that the run replaces. */
  readonly replacesOverrides: boolean;
  readonly format: TableFormat;
}

/** The edits in the table that is about to be replaced count, unless another table is named. */
export async function tableModeOf(files: Files, options: GradeOptions): Promise<TableMode> {
  const output = options.output === '-' ? undefined : options.output;
  // An output such as a pipe cannot hold edits.
  const isImplied =
    options.overrides === undefined &&
    output !== undefined &&
    (await isRegularOrMissing(files, output));
  const overrides = isImplied ? output : options.overrides;

  const replacesOverrides =
    overrides !== undefined &&
    output !== undefined &&
    resolve(files.directory, overrides) === resolve(files.directory, output);
  const format = tableFormat({ ...options, overrides });
  return { overrides, output, isImplied, replacesOverrides, format };
}

/** Whether the edits are written back to their table, which is impossible in JSON. */
export function isEditedInPlace(mode: TableMode): boolean {
  return mode.replacesOverrides && mode.format !== 'json';
}
