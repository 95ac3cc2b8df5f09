import { count } from '../../text/count.js';
import { list } from '../../text/list.js';
import type { MoodleWorksheet } from '../class/moodle-worksheet.js';
import { finderOf, type Student } from '../class/student.js';
import { tableFile } from '../class/table.js';
import { type Gradebook, mostPoints, type StudentGrades, totalOf } from '../grading/grade.js';
import { pointsIn } from '../points.js';
import { feedbackHtml } from './feedback.js';

/**
 * Moodle's worksheet with grades and comments, and what to tell the teacher about it. The rows of
 * students who handed in nothing, or whose points are open, stay as they are.
 */
export function fillWorksheet(sheet: MoodleWorksheet, { assignment, students }: Gradebook) {
  const { table, maximum, gradeColumn, feedbackColumn } = sheet;
  const present = students.filter((it) => !it.isAbsent || hasOverride(it));
  const folders = present.map((it) => it.student);
  const find = finderOf(sheet.students, folders);
  const owners = new Map<Student | undefined, StudentGrades | undefined>();
  for (const it of present) {
    const row = find(it.student);
    if (row) owners.set(row, owners.has(row) ? undefined : it);
  }
  const rows = table.rows.map(({ cells }, i) => {
    const own = owners.get(sheet.students[i - 1]);
    const total = own && totalOf(own);
    if (own === undefined || total === undefined) return cells;
    const graded = cells.with(gradeColumn, scaled(total / (mostPoints(assignment) || 1), maximum));
    return feedbackColumn ? graded.with(feedbackColumn, feedbackHtml(assignment, own)) : graded;
  });
  const filled = rows.filter((it, i) => it !== table.rows[i]!.cells).length;
  const placed = new Set(owners.values());
  const others = present.filter((it) => !placed.has(it)).map((it) => it.student.name);
  const report = [
    `${filled} of ${count(rows.length - 1, 'row')} filled in, scaled to ${maximum}.`,
    ...(feedbackColumn ? [] : ['It has no column for feedback comments.']),
    ...(others.length > 0 ? [`No row of their own was found for ${list(others)}.`] : []),
  ];
  return { text: tableFile(rows, table.separator), report: report.join(' ') };
}

function hasOverride({ grades, override }: StudentGrades): boolean {
  return override?.total !== undefined || grades.some((it) => it.override !== undefined);
}

/** A share of the maximum, written like it. */
function scaled(share: number, maximum: string): string {
  const [, sign = '.', decimals = ''] = /([.,])(\d{1,5})/.exec(maximum) ?? [];
  return (share * pointsIn(maximum)!).toFixed(Math.max(2, decimals.length)).replace('.', sign);
}
