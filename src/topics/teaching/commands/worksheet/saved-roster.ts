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

/** What the saved roster means for this run. */
type SavedRoster =
  /** `--roster` names the saved roster itself. */
  | { readonly kind: 'source' }
  /** The assignment file names it, so it also keeps the students who have left the class. */
  | { readonly kind: 'required'; readonly earlier: Roster }
  /** An earlier run has left it, and its variants still apply. */
  | { readonly kind: 'leftover'; readonly earlier: Roster }
  /** There are no variants to keep. */
  | { readonly kind: 'none' };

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
  const withVariantsOf = (earlier: Roster): Roster =>
    throwIfInvalid(rosterOf(table, variants, earlier), source);

  const saved: SavedRoster = isSource
    ? { kind: 'source' }
    : await findSavedRoster(files, choice, savedPath, fresh);
  switch (saved.kind) {
    case 'source':
      return { roster: fresh, toSave: fresh.isSettled ? undefined : fresh };
    case 'required': {
      const roster = withVariantsOf(saved.earlier);
      return { roster, toSave: mergedRoster(saved.earlier, roster) };
    }
    case 'leftover': {
      const roster = withVariantsOf(saved.earlier);
      return { roster, toSave: roster };
    }
    case 'none':
      return { roster: fresh, toSave: fresh };
  }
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
): Promise<SavedRoster> {
  if (path === undefined) return { kind: 'none' };

  const read = async (): Promise<Roster> => {
    const table = await readTableFile(files, path, { mayBeReplaced: true });
    return throwIfInvalid(rosterOf(table, variants), path);
  };
  // The roster of an assignment file must exist, or its students would get other variants.
  if (savedRoster !== undefined) return { kind: 'required', earlier: await read() };
  if (fresh.isSettled || !(await exists(files, path))) return { kind: 'none' };

  const earlier = await read();
  const hasTooManyVariants = variants !== undefined && earlier.variants > variants;
  return hasTooManyVariants ? { kind: 'none' } : { kind: 'leftover', earlier };
}
