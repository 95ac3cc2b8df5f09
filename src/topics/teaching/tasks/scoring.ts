import { type AssignmentData, type AssignmentFile, isExerciseEntry } from './assignment-data.js';
import { pointsFault } from './exercise-entry.js';

/** The options that change the scoring, but no task. Undefined keeps what the file says. */
export interface Scoring {
  readonly partial?: boolean | undefined;
  readonly points?: readonly number[] | undefined;
}

/**
 * Returns the file's JSON with this scoring, or a message if the points do not fit. The scoring is
 * for the exercises, as in `worksheet`, so named parts keep their own. In a file without exercises,
 * it is for the parts.
 */
export function withScoring(
  { fields, entries }: AssignmentFile,
  scoring: Scoring,
): AssignmentData | { readonly pointsFault: string } {
  const exerciseCount = entries.filter(isExerciseEntry).length;
  const fault = scoring.points && pointsFault(scoring.points, exerciseCount || entries.length);
  if (fault) return { pointsFault: fault };

  return exerciseCount > 0 ? scoreExercises(fields, scoring) : scoreParts(fields, scoring);
}

function scoreExercises(fields: AssignmentData, { partial, points }: Scoring): AssignmentData {
  const worksheet = fields.worksheet && {
    ...fields.worksheet,
    // The schema has no `"partial": false` here.
    ...(partial !== undefined && { partial: partial || undefined }),
    ...(points && fields.version === 1 && { points }),
  };

  const exercises = fields.parts.filter(isExerciseEntry);
  const parts = fields.parts.map((entry) =>
    points && isExerciseEntry(entry)
      ? { ...entry, points: points[exercises.indexOf(entry) % points.length] }
      : entry,
  );
  return { ...fields, worksheet, parts };
}

function scoreParts(fields: AssignmentData, { partial, points }: Scoring): AssignmentData {
  const parts = fields.parts.map((part, i) => ({
    ...part,
    ...(points && { points: points[i % points.length] }),
    ...(partial !== undefined && { partial }),
  }));
  return { ...fields, parts };
}
