import { count } from '../../../support/text/count.js';
import { list } from '../../../support/text/list.js';
import { finderOf } from '../class/matching.js';
import type { Student } from '../class/student.js';
import { type Gradebook, maxPoints, type StudentGrades, totalOf } from '../grading/gradebook.js';
import { pointsIn } from '../points.js';
import { feedbackHtml } from './feedback.js';
import type { PlatformGradebook } from './platform-gradebook.js';

/**
 * Fills a platform's gradebook with grades and comments, and builds a report for the instructor. A
 * row is left unchanged if the student submitted nothing, has ungraded answers or is excused.
 */
export function fillGradebook(sheet: PlatformGradebook, { assignment, students }: Gradebook) {
  const { maximum, gradeColumn, feedbackColumn, note } = sheet;
  const present = students.filter((it) => !it.isAbsent || hasOverride(it));
  const listed = sheet.students.filter((it) => it !== undefined);
  const find = finderOf(
    listed,
    present.map((it) => it.student),
  );
  const owners = new Map<Student | undefined, StudentGrades | undefined>();
  for (const it of present) {
    const row = isDisputed(it) ? undefined : find(it.student);
    if (row) owners.set(row, owners.has(row) ? undefined : it);
  }
  const rows = sheet.rows.map(({ cells }, i) => {
    const own = owners.get(sheet.students[i]);
    const total = own && totalOf(own);
    if (own === undefined || total === undefined || cells[gradeColumn] === EXCUSED) return cells;
    const graded = cells.with(
      gradeColumn,
      scaledGrade(total / (maxPoints(assignment) || 1), maximum),
    );
    return feedbackColumn ? graded.with(feedbackColumn, feedbackHtml(assignment, own)) : graded;
  });
  const filled = rows.filter((it, i) => it !== sheet.rows[i]!.cells).length;
  const placed = new Set(owners.values());
  const others = present.filter((it) => !placed.has(it)).map((it) => it.student.name);
  const report = [
    `${filled} of ${count(listed.length, 'row')} filled in, scaled to ${maximum}.`,
    ...(note ? [note] : []),
    ...(others.length > 0 ? [`No unique row was found for ${list(others)}.`] : []),
  ];
  return { rows, report: report.join(' ') };
}

/** How Canvas marks a student who is excused from an assignment. */
const EXCUSED = 'EX';

/** True if the roster left the author in doubt, and no platform ID can settle it. */
function isDisputed({ student, candidates = [] }: StudentGrades): boolean {
  return candidates.length > 1 && !student.participant && !student.account;
}

function hasOverride({ grades, override }: StudentGrades): boolean {
  return override?.total !== undefined || grades.some((it) => it.override !== undefined);
}

/** A fraction of the maximum grade, in the same number format. */
function scaledGrade(share: number, maximum: string): string {
  const [, decimalSeparator = '.', decimals = ''] = /([.,])(\d{1,5})/.exec(maximum) ?? [];
  return (share * pointsIn(maximum)!)
    .toFixed(Math.max(2, decimals.length))
    .replace('.', decimalSeparator);
}
