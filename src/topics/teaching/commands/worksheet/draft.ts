import { randomSeed } from '../../../../commands/options/random.js';
import { bytesOf } from '../../../../support/input/bytes.js';
import { jsonDocument } from '../../../../support/text/json.js';
import { LATEST_EDITION } from '../../editions.js';
import type { AssignmentData, AssignmentFile } from '../../tasks/assignment-data.js';
import { mergeEntries } from '../../tasks/merge-entries.js';
import { SAVED_OPTIONS, type SavedSheet } from '../../tasks/saved-sheet.js';
import { taskListOf } from '../../tasks/task-list-of.js';
import { assignmentIn } from '../assignment-file.js';
import type { AssignmentOptions } from '../sheet-options.js';
import { typedEntries, typedTaskList } from '../task-sources.js';
import { type AssignmentDraft, type AssignmentTarget, relativeTo } from './save-assignment.js';

/**
 * The assignment that the options describe, with what the instructor has added to the file of an
 * earlier run. It writes nothing.
 * @param recordPath where the roster is going to be saved, if there is one
 * @throws CommandError
 */
export async function draftAssignment(
  typed: AssignmentOptions,
  { file, earlier }: AssignmentTarget,
  recordPath: string | undefined,
): Promise<AssignmentDraft> {
  const options = withSecrets(typed, earlier);
  const typedList = typedTaskList(options);
  const roster = options.roster && recordPath && relativeTo(file.path, recordPath);
  const header = {
    $schema: undefined,
    format: 'sameview/assignment',
    version: 2,
    title: undefined,
  };
  const data: AssignmentData = {
    ...header,
    ...earlier?.fields,
    version: 2,
    title: options.title,
    worksheet: savedSheetOf(options, roster),
    parts: mergeEntries(earlier?.entries ?? [], typedEntries(options)),
  };
  if (earlier === undefined) {
    return { data, list: typedList };
  }

  // The parts must also fit the new exercises and numbering, which only the reader can tell.
  const { tasks } = await assignmentIn([bytesOf(jsonDocument(data))], file.path);
  return { data, list: taskListOf(tasks, options) };
}

/**
 * Draws a seed and a salt for a new worksheet.
 * @param earlier the file of an earlier run with the same output, whose secrets are kept
 */
export function withSecrets(
  options: AssignmentOptions,
  earlier: AssignmentFile | undefined,
): AssignmentOptions {
  const { worksheet = { seed: randomSeed(), salt: randomSalt() }, title } = earlier?.fields ?? {};
  return {
    ...options,
    seed: worksheet.seed,
    salt: options.salt ?? worksheet.salt,
    edition: options.edition ?? LATEST_EDITION,
    title: options.title ?? title,
  };
}

function randomSalt(): string {
  const [bits = 0n] = crypto.getRandomValues(new BigUint64Array(1));
  return bits.toString(36);
}

/** The defaults are saved too, so that a later release may change them. */
function savedSheetOf(options: AssignmentOptions, roster: string | undefined): SavedSheet {
  const all: Readonly<Record<string, unknown>> = {
    strategy: 'textbook',
    difficulty: 'medium',
    // Otherwise, a roster that is passed to `grade` would imply a variant for each student.
    variants: roster === undefined ? 1 : undefined,
    ...options,
    roster,
  };
  const saved: object = Object.fromEntries(SAVED_OPTIONS.map((option) => [option, all[option]]));
  return saved as SavedSheet;
}
