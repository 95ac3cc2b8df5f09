import { basename, extname, resolve } from 'node:path';
import type { Reply } from '../../../../commands/framework/declare/declaration.js';
import { exists, type Files } from '../../../../commands/framework/host/files.js';
import { visible } from '../../../../support/text/escape.js';
import { type Roster, rosterFile, rosterOf } from '../../class/roster.js';
import type { SheetTexts } from '../../texts/en.js';
import { backUp, hasOtherRows } from '../grade/recorded-table.js';
import { readTableFile, throwIfInvalid } from '../roster-options.js';
import type { SheetChoice } from '../sheet-options.js';

interface RecordOptions extends SheetChoice {
  readonly output: string;
  readonly split?: string | undefined;
  readonly solution?: true | undefined;
}

/** A class, and the file next to its worksheets that records who has which variant. */
export interface RecordedRoster {
  readonly roster: Roster;
  readonly path: string | undefined;
  /** True if variants were taken from an earlier record. */
  readonly isContinued: boolean;
}

/**
 * The class listed in the `--roster` file. Students keep their variants from an earlier run.
 * @throws CommandError
 */
export async function recordedRoster(
  files: Files,
  options: RecordOptions,
): Promise<RecordedRoster | undefined> {
  const { roster: source, variants } = options;
  if (source === undefined) return undefined;
  const path = recordPath(options);
  const isSource =
    path !== undefined && resolve(files.directory, path) === resolve(files.directory, source);
  const table = await readTableFile(files, source, isSource);
  const fresh = throwIfInvalid(rosterOf(table, variants), source);
  const unchanged = { roster: fresh, path, isContinued: false };
  if (fresh.isSettled || isSource || path === undefined || !(await exists(files, path)))
    return unchanged;
  const earlier = throwIfInvalid(rosterOf(await readTableFile(files, path, true), variants), path);
  // Asking for fewer variants than were handed out starts over.
  if (earlier.variants > (variants ?? earlier.variants)) return unchanged;
  return {
    roster: throwIfInvalid(rosterOf(table, variants, earlier), source),
    path,
    isContinued: true,
  };
}

/**
 * The record to write, unless the roster already names every student's variant. Backs up the old
 * record if rows would be dropped.
 */
export async function recordOf(
  files: Files,
  { roster, path, isContinued }: RecordedRoster,
  texts: SheetTexts,
  { solution }: RecordOptions,
): Promise<Reply | undefined> {
  if (roster.isSettled || path === undefined || solution) return undefined;
  const document = rosterFile(roster, texts);
  await files.assertWritable(path);
  const hasChanges = await hasOtherRows(files, path, [document]);
  const copy = hasChanges ? await backUp(files, path) : undefined;
  const notes = [
    `${path} records each student's variant. Use it as --roster from now on.`,
    isContinued && 'Students who were already in it keep their variants. Delete it to start over.',
    copy && `The previous file is saved as ${copy}.`,
  ];
  const stderr = () => notes.map((it) => (it ? `${visible(it)}\n` : '')).join('');
  return { outcome: 'holds', form: { output: path }, document, stderr };
}

function recordPath({ output, split }: RecordOptions): string | undefined {
  if (extname(output) !== '') return `${output.slice(0, -extname(output).length)}-roster.csv`;
  if (split === undefined || /^\.{0,2}$/.test(basename(split))) return undefined;
  return `${split.replace(/[/\\]+$/, '')}-roster.csv`;
}
