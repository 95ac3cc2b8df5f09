import { resolve } from 'node:path';
import { exists, type Files } from '../../../../commands/framework/host/files.js';
import { mergedRoster, type Roster, rosterOf } from '../../class/roster.js';
import type { RosterChoice } from '../../tasks/task-list.js';
import { readTableFile, throwIfInvalid } from '../roster-options.js';

/** A class, and what is new to its saved roster: the file that says who has which variant. */
export interface HandoutRoster {
  /** The students who get a worksheet. */
  readonly roster: Roster;
  /** The students to save. Undefined if the saved roster is up to date. */
  readonly toSave: Roster | undefined;
}

/**
 * Reads the class listed in the `--roster` file. Students keep the variants that the saved roster
 * at `savedPath` gives them.
 * @throws CommandError
 */
export async function readHandoutRoster(
  files: Files,
  choice: RosterChoice,
  savedPath: string | undefined,
): Promise<HandoutRoster | undefined> {
  const { roster: source, variants } = choice;
  if (source === undefined) return undefined;

  const isSource =
    savedPath !== undefined &&
    resolve(files.directory, savedPath) === resolve(files.directory, source);
  const table = await readTableFile(files, source, { mayBeReplaced: isSource });
  const fresh = throwIfInvalid(rosterOf(table, variants), source);
  if (isSource) return { roster: fresh, toSave: fresh.isSettled ? undefined : fresh };

  const earlier = await findSavedRoster(files, choice, savedPath, fresh);
  if (earlier === undefined) return { roster: fresh, toSave: fresh };

  const roster = throwIfInvalid(rosterOf(table, variants, earlier), source);
  // The roster that an assignment file names also keeps the students who have left the class.
  const keepsFormerStudents = choice.savedRoster !== undefined;
  return { roster, toSave: keepsFormerStudents ? mergedRoster(earlier, roster) : roster };
}

/**
 * Reads the saved roster at `path`, if it has variants that the `fresh` roster must keep.
 * @throws CommandError
 */
async function findSavedRoster(
  files: Files,
  { savedRoster, variants }: RosterChoice,
  path: string | undefined,
  fresh: Roster,
): Promise<Roster | undefined> {
  if (path === undefined) return undefined;

  const read = async (): Promise<Roster> => {
    const table = await readTableFile(files, path, { mayBeReplaced: true });
    return throwIfInvalid(rosterOf(table, variants), path);
  };
  // The roster of an assignment file must exist, or its students would get other variants.
  if (savedRoster !== undefined) return read();
  if (fresh.isSettled || !(await exists(files, path))) return undefined;

  const earlier = await read();
  const hasTooManyVariants = variants !== undefined && earlier.variants > variants;
  return hasTooManyVariants ? undefined : earlier;
}
