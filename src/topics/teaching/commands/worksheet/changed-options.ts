import {
  type AssignmentData,
  type AssignmentFile,
  isExerciseEntry,
} from '../../tasks/assignment-data.js';
import { exerciseKey } from '../../tasks/merge-entries.js';
import { SAVED_OPTIONS } from '../../tasks/saved-sheet.js';

type Fields = Readonly<Record<string, unknown>>;

/** The names of the options for which `data` has other values than the `earlier` file. */
export function changedOptions(earlier: AssignmentFile, data: AssignmentData): readonly string[] {
  const before = optionsIn({ ...earlier.fields, parts: earlier.entries });
  const after = optionsIn(data);
  return Object.keys(after).filter(
    (option) => JSON.stringify(before[option]) !== JSON.stringify(after[option]),
  );
}

/** The value that a file has for each option. */
function optionsIn({ worksheet, title, parts }: AssignmentData): Fields {
  const saved: Fields = { ...worksheet };
  const entries = parts.filter(isExerciseEntry);
  return {
    ...Object.fromEntries(SAVED_OPTIONS.map((option) => [option, saved[option]])),
    title,
    exercises: entries.map(exerciseKey),
    // If all exercises have the same points, a change in their number does not change --points.
    points: onceIfEqual(entries.map(({ points = 1 }) => points)),
  };
}

function onceIfEqual(points: readonly number[]): readonly number[] {
  return new Set(points).size === 1 ? points.slice(0, 1) : points;
}
