import type { Seat } from '../class/seating.js';
import { identifierOf, namesakeTest, withIdentifier } from '../class/student.js';
import { sumOf } from '../points.js';
import type { Assignment } from './assignment.js';
import { type Grade, pointsOf } from './grade.js';
import type { KeptEdit } from './kept-edit.js';

/** All grades of one assignment, by student. */
export interface Gradebook {
  readonly assignment: Assignment;
  readonly students: readonly StudentGrades[];
  /** Class-wide warnings for the instructor. */
  readonly warnings: readonly string[];
  /** The name under which answers at the top of the folder are credited. */
  readonly folderName?: string;
  /** Headers of the columns that the instructor added to the grade table. */
  readonly ownColumns?: readonly string[];
  /** After a regrade: the totals that differ from those of the last run. */
  readonly changes?: readonly GradeChange[] | undefined;
}

/** A student's old and new total. An open one is null. */
export interface GradeChange {
  readonly student: string;
  /** Undefined if the student was not in the last table. */
  readonly before: number | null | undefined;
  readonly after: number | null;
}

export function withGradeWarnings(
  book: Gradebook,
  ...warnings: readonly (string | undefined)[]
): Gradebook {
  return { ...book, warnings: [...book.warnings, ...warnings.filter((it) => it !== undefined)] };
}

/** A seat with its grades. */
export interface StudentGrades extends Omit<Seat, 'mayHaveMore'> {
  /** One grade per part, in order, followed by those for files that match no part. */
  readonly grades: readonly Grade[];
  /** Another variant of the worksheet, which most of the student's answers fit. */
  readonly fittingVariant?: number;
  /** True if another student in the gradebook has the same name. */
  readonly hasNamesake?: boolean;
  /** True if the student is on the roster but submitted no files. */
  readonly isAbsent: boolean;
  /** Manual edits from the grade table. */
  readonly override?: {
    readonly total: number | undefined;
    /** True if `total` may just as well be the result of an earlier run. */
    readonly mayBeOldTotal: boolean;
    readonly comment: string | undefined;
    readonly cells: readonly string[];
    /** The history of these edits, and of those of the parts. */
    readonly edits: readonly KeptEdit[];
  };
}

/** The maximum points for an assignment. */
export function maxPoints({ parts }: Assignment): number {
  return sumOf(parts.map((it) => it.points));
}

/** A student's total, or undefined while any part needs review. */
export function totalOf({ grades, override }: StudentGrades): number | undefined {
  return override?.total ?? knownSum(grades.map(pointsOf));
}

export function knownSum(points: readonly (number | undefined)[]): number | undefined {
  return points.every((it) => it !== undefined) ? sumOf(points) : undefined;
}

/** The answers that still need manual review. */
export function gradesToReview({ grades, override }: StudentGrades): readonly Grade[] {
  return override?.total === undefined ? grades.filter((it) => pointsOf(it) === undefined) : [];
}

/** Marks the students who share their name, for `labelOf`. */
export function withNamesakes(book: Gradebook): Gradebook {
  const hasNamesake = namesakeTest(book.students.map(({ student }) => student));
  const students = book.students.map((it) => ({ ...it, hasNamesake: hasNamesake(it.student) }));
  return { ...book, students };
}

/**
 * What the report calls a student: the name, and the identifier if the name is not unique.
 * @param shorten is applied to the name only
 */
export function labelOf(
  { student, hasNamesake }: StudentGrades,
  shorten: (name: string) => string = (name) => name,
): string {
  return withIdentifier(shorten(student.name), hasNamesake ? identifierOf(student) : '');
}
