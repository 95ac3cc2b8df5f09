import { type GradeChange, labelOf, type StudentGrades, totalOf } from '../../grading/gradebook.js';
import { pointsIn } from '../../points.js';
import { TOTAL } from './basis.js';
import type { EarlierRow } from './earlier-table.js';
import type { MatchedRow } from './matched-rows.js';

/**
 * Lists the students whose total differs from the one that the last run gave them.
 * @param rows the rows of the last run's table
 * @param regraded maps each student in `rows`, and each new one, to their final grades
 */
export function changedGrades(
  rows: readonly MatchedRow[],
  regraded: ReadonlyMap<StudentGrades, StudentGrades>,
): readonly GradeChange[] {
  const rowOf = new Map(rows.map(({ student, row }) => [student, row]));
  return [...regraded].flatMap(([student, final]) => {
    const row = rowOf.get(student);
    const before = row && (lastTotal(row) ?? null);
    const after = totalOf(final) ?? null;
    return before === after ? [] : [{ student: labelOf(final), before, after }];
  });
}

/** Returns the total as it was written, before any new edit. It is undefined if it was open. */
function lastTotal({ baseline, total }: EarlierRow): number | undefined {
  if (baseline !== undefined && !baseline.sum.wasEdited) {
    return baseline.sum.points;
  }
  return pointsIn(baseline?.entries.get(TOTAL)?.edit?.value ?? total);
}
