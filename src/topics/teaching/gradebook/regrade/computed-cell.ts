import { visibleLines } from '../../../../support/text/escape.js';
import type { Assignment } from '../../grading/assignment.js';
import { computedPoints, pointsOf } from '../../grading/grade.js';
import { knownSum, type StudentGrades } from '../../grading/gradebook.js';
import { pointsIn } from '../../points.js';
import { checkDigits } from '../../salted-seed.js';
import { firstErrors } from '../feedback.js';

/** What a run would have written in a row without its manual edits. */
export interface ComputedCell {
  /** The sum of the parts, including the edited ones. */
  readonly sum: ComputedScore;
  /** In the order of the assignment at that time. */
  readonly parts: readonly ComputedScore[];
  readonly commentHash: string;
}

export interface ComputedScore {
  /** Undefined while an answer needs review. */
  readonly points: number | undefined;
  /** Whether the table had a manual score instead, which may well be the same number. */
  readonly wasEdited: boolean;
}

export function computedCellOf(assignment: Assignment, student: StudentGrades): ComputedCell {
  const { grades, override } = student;
  return {
    sum: { points: knownSum(grades.map(pointsOf)), wasEdited: override?.total !== undefined },
    parts: grades.slice(0, assignment.parts.length).map((grade) => ({
      points: computedPoints(grade),
      wasEdited: grade.override !== undefined,
    })),
    commentHash: commentHash(firstErrors(assignment, student)),
  };
}

/** Formats the cell as in `sum 3: 1 ?* #12345678`, where a star marks an edited score. */
export function formatComputedCell({ sum, parts, commentHash }: ComputedCell): string {
  const format = ({ points, wasEdited }: ComputedScore): string =>
    `${points ?? '?'}${wasEdited ? '*' : ''}`;
  return `sum ${format(sum)}: ${parts.map(format).join(' ')} ${commentHash}`;
}

/** Returns undefined if the text is not such a cell. */
export function parseComputedCell(text: string): ComputedCell | undefined {
  const match = /^sum (\S+): (\S.*) (#\d+)$/.exec(text);
  if (!match) {
    return undefined;
  }
  const [, sum = '', parts = '', commentHash = ''] = match;
  return { sum: parseScore(sum), parts: parts.split(' ').map(parseScore), commentHash };
}

function parseScore(word: string): ComputedScore {
  return { points: pointsIn(word.replace(/\*$/, '')), wasEdited: word.endsWith('*') };
}

/** Hashes a comment, ignoring whitespace and characters that a spreadsheet may change. */
export function commentHash(comment: string): string {
  const text = visibleLines(comment).normalize();
  // Keep printable ASCII except `?`, which replaces characters that an encoding lacks.
  return `#${checkDigits(text.replace(/[^!->@-~]/g, ''), 8)}`;
}
