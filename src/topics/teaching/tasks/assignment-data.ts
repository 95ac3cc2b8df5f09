import type { ExerciseName } from '../exercise-types.js';
import type { FeedbackHints } from '../grading/assignment.js';
import type { ExerciseEntry } from './exercise-entry.js';
import type { PartData } from './read-part.js';
import type { SavedSheet } from './saved-sheet.js';
import type { SheetTask } from './task-list.js';

/** An assignment file that has been read. */
export interface AssignmentFile {
  /** The file's JSON. */
  readonly fields: AssignmentData;
  /** The `parts` as version 2 lists them: one entry for each task. */
  readonly entries: readonly TaskEntry[];
  readonly tasks: readonly SheetTask[];
}

/** The JSON of an assignment file. */
export interface AssignmentData {
  readonly version: 1 | 2;
  /** Missing only if there is a worksheet. */
  readonly title?: string | undefined;
  readonly worksheet?: (SavedSheet & SavedExam & ExercisesInVersion1) | undefined;
  readonly first?: number;
  readonly hints?: FeedbackHints;
  readonly parts: readonly TaskEntry[];
}

interface SavedExam {
  /** The output that has the format `exam`, relative to the assignment file. */
  readonly exam?: string | undefined;
}

/** Version 1 lists its exercises in `worksheet`, and they come before all parts. */
interface ExercisesInVersion1 {
  readonly exercises?: readonly ExerciseName[] | undefined;
  readonly count?: number | undefined;
  readonly points?: readonly number[] | undefined;
}

export type TaskEntry = ExerciseEntry | PartData;

export function isExerciseEntry(entry: TaskEntry): entry is ExerciseEntry {
  return 'exercise' in entry;
}
