import type { Student } from '../class/student.js';
import type { Assignment } from '../grading/assignment.js';
import { type Grade, pointsOf } from '../grading/grade.js';
import { sumOf } from '../points.js';

/** All grades of one assignment, by student. */
export interface Gradebook {
  readonly assignment: Assignment;
  readonly students: readonly StudentGrades[];
  /** What the teacher must know about the class as a whole. */
  readonly warnings: readonly string[];
  /** The heads of the columns that a person has added to the table of grades. */
  readonly ownColumns?: readonly string[];
}

export interface StudentGrades {
  readonly student: Student;
  /** One for each part, in their order, and then those of files that fit no part. */
  readonly grades: readonly Grade[];
  readonly variant?: number;
  /** On the roster, but without a file. */
  readonly isAbsent: boolean;
  /** With files, but not on the roster. */
  readonly isUnlisted?: boolean;
  /** What a person has written into the table of grades. */
  readonly override?: {
    readonly total: number | undefined;
    readonly comment: string | undefined;
    readonly cells: readonly string[];
  };
}

/** The points of an assignment that is all right. */
export function mostPoints({ parts }: Assignment): number {
  return sumOf(parts.map((it) => it.points));
}

/** The points of a student; undefined while a person has to look at a part. */
export function totalOf({ grades, override }: StudentGrades): number | undefined {
  return override?.total ?? knownSum(grades.map(pointsOf));
}

export function knownSum(points: readonly (number | undefined)[]): number | undefined {
  return points.every((it) => it !== undefined) ? sumOf(points) : undefined;
}

/** The answers whose points are still open. */
export function openGrades({ grades, override }: StudentGrades): readonly Grade[] {
  return override?.total === undefined ? grades.filter((it) => pointsOf(it) === undefined) : [];
}
