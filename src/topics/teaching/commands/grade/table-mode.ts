import { resolve } from 'node:path';
import type { Files } from '../../../../commands/framework/host/files.js';
import { isRegularOrMissing } from '../../../../commands/framework/output/regular-files.js';
import { type GradeOptions, type TableFormat, tableFormat } from './options.js';

/** Which grade tables a run reads and writes, and the format of the new one. */
export type TableMode = TablePaths & { readonly format: TableFormat };

/**
 * `overrides` is the table whose manual edits are kept. `output` is what the new table replaces,
 * and is undefined for standard output.
 */
type TablePaths =
  /** Neither `-o` nor `--overrides` names a file. */
  | { readonly kind: 'none'; readonly overrides?: undefined; readonly output?: undefined }
  /** `-o` alone names something that cannot hold edits, such as a pipe. */
  | { readonly kind: 'stream'; readonly overrides?: undefined; readonly output: string }
  /** `-o` alone names a file. Its edits are kept only if they are clearly for this assignment. */
  | { readonly kind: 'implied'; readonly overrides: string; readonly output: string }
  /** `--overrides` and `-o` name the same file. */
  | { readonly kind: 'same'; readonly overrides: string; readonly output: string }
  /** `--overrides` names a table that this run leaves as it is. */
  | { readonly kind: 'separate'; readonly overrides: string; readonly output: string | undefined };

/** Resolves `-o`, `--overrides` and `--format`. */
export async function tableModeOf(files: Files, options: GradeOptions): Promise<TableMode> {
  const paths = await tablePaths(files, options);
  return { ...paths, format: tableFormat({ ...options, overrides: paths.overrides }) };
}

/** The edits in the table that is about to be replaced count, unless another table is named. */
async function tablePaths(files: Files, options: GradeOptions): Promise<TablePaths> {
  const { overrides } = options;
  const output = options.output === '-' ? undefined : options.output;

  if (overrides !== undefined) {
    const isSameFile =
      output !== undefined &&
      resolve(files.directory, overrides) === resolve(files.directory, output);
    return isSameFile
      ? { kind: 'same', overrides, output }
      : { kind: 'separate', overrides, output };
  }

  if (output === undefined) {
    return { kind: 'none' };
  }
  return (await isRegularOrMissing(files, output))
    ? { kind: 'implied', overrides: output, output }
    : { kind: 'stream', output };
}

/** Whether the table with the edits is the one that the run replaces. */
export function replacesOverrides({ kind }: TableMode): boolean {
  return kind === 'implied' || kind === 'same';
}

/** Whether the edits are written back to their table, which is impossible in JSON. */
export function isEditedInPlace(mode: TableMode): boolean {
  return replacesOverrides(mode) && mode.format !== 'json';
}
