import { usageError } from '../../../../commands/framework/command-error.js';
import type { Context } from '../../../../commands/framework/host/context.js';
import type { Roster } from '../../class/roster.js';
import { noteRosterColumns, rosterFor } from '../roster-options.js';
import { type ClassAuthors, loadAuthors } from './load-authors.js';
import type { GradeOptions } from './options.js';

/** Who is in the class, and who wrote the submissions whose names do not say so. */
export interface GradedClass {
  readonly roster: Roster | undefined;
  readonly authors: ClassAuthors;
}

/**
 * Reads the roster, which the assignment file may name, and the decisions on authors.
 * @param sheet the assignment's file or seed, as it was typed
 * @throws CommandError
 */
export async function loadClass(
  context: Context,
  sheet: string,
  options: GradeOptions,
): Promise<GradedClass> {
  const roster = await rosterFor(context.files, options);
  if (roster === undefined && (options.authors !== undefined || options.why)) {
    throw usageError(`${options.authors === undefined ? '--why' : '--authors'} requires --roster`);
  }

  await noteRosterColumns(context, roster, options);
  return { roster, authors: await loadAuthors(context.files, sheet, options, roster) };
}
