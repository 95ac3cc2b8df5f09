import type { Code } from '../../input/codes.js';
import { type Diagnostic, diagnosticOf } from '../../input/diagnostic.js';
import type { Hints } from '../../lower-bound/chain/explain-fault.js';
import type { Student } from '../class/student.js';
import { shareOf, sumOf } from '../points.js';
import type { Assignment, FeedbackHints, Part } from './assignment.js';

/** What came of judging one answer. */
export interface Marking {
  /** `open`: a person has to look at it. */
  readonly status: 'right' | 'wrong' | 'open';
  readonly faults: (hints: Hints) => readonly Diagnostic[];
  /** The kinds of its mistakes, where the codes of its faults say too little. */
  readonly mistakes?: readonly string[];
  /** How many of its links or lines are right. */
  readonly tally?: {
    readonly unit: 'links' | 'lines';
    readonly right: number;
    readonly of: number;
  };
  /** What a wrong answer earns where parts count, from 0 to 1. */
  readonly share?: number;
  /** True if all that was read is valid, but something is missing: an end, a link or a witness. */
  readonly isIncomplete?: boolean;
  /** The conclusion of a right chain, sentence by sentence. */
  readonly proven?: readonly string[];
  /** The same text for answers that say the same. Left out where nothing was filled in. */
  readonly content?: string | undefined;
}

/** What came of one part for one student; without a part, of a file that fits none. */
export interface Grade extends Marking {
  readonly part: Part | undefined;
  /** The path of the file; undefined if there is none, or several. */
  readonly file?: string | undefined;
  /** Which file counts, and what was read as something else. */
  readonly notes?: readonly string[];
  /** True if there were several files. The first note says which one counts. */
  readonly isChosen?: boolean;
  /** The points that a person has set. */
  readonly override?: number | undefined;
}

/** An answer with one fault that has no place. */
export function marked(status: Marking['status'], code: Code, message: string, hint?: string) {
  return { status, faults: () => [diagnosticOf(code, undefined, message, hint)] };
}

/** The points that count; undefined while a person has to look. */
export function pointsOf(grade: Grade): number | undefined {
  return grade.override ?? computedPoints(grade);
}

export function computedPoints({ part, status, share = 0 }: Grade): number | undefined {
  if (part === undefined) return 0;
  if (status === 'open') return undefined;
  return shareOf(part.points, status === 'right' ? 1 : part.isPartial ? share : 0);
}

export function hasFault({ faults }: Marking, ...codes: readonly Code[]): boolean {
  return faults('few').some((it) => codes.includes(it.code));
}

/** What is wrong, for the student, who is to find the rest. */
export function diagnosticsFor({ faults }: Grade, hints: FeedbackHints): readonly Diagnostic[] {
  const all = faults(hints === 'all' ? 'all' : 'few');
  const isSecret = ({ code }: Diagnostic) => code.startsWith('link.') || code === 'answer.wrong';
  const code = all.find(isSecret)?.code;
  if (hints !== 'none' || code === undefined) return all;
  const message =
    code === 'answer.wrong' ? 'at least one line is wrong' : 'at least one link is invalid';
  return [...all.filter((it) => !isSecret(it)), diagnosticOf(code, undefined, message)];
}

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
  /** The students on the roster to whom an unlisted submission may belong. */
  readonly candidates?: readonly Student[];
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
