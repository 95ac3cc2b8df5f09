import { type Grade, pointsOf } from '../grading/grade.js';
import { type Gradebook, mostPoints, totalOf } from './gradebook.js';
import { summaryOf } from './summary.js';

/** The gradebook for programs. */
export function gradebookData(book: Gradebook): object {
  const { assignment, students, warnings } = book;
  return {
    assignment: assignment.title,
    points: mostPoints(assignment),
    students: students.map((it) => ({
      name: it.student.name,
      participant: it.student.participant,
      number: it.student.number,
      variant: it.variant,
      isAbsent: it.isAbsent,
      isUnlisted: it.isUnlisted,
      points: totalOf(it) ?? null,
      submissions: it.grades.map(submissionData),
    })),
    summary: summaryOf(book),
    warnings,
  };
}

function submissionData(grade: Grade): object {
  const { part, file, status, tally, notes = [], override } = grade;
  return {
    part: part?.name,
    file,
    isRight: status === 'right',
    points: pointsOf(grade) ?? null,
    of: part?.points,
    override,
    ...(tally && { [tally.unit]: tally.of, right: tally.right }),
    diagnostics: grade.faults('all'),
    notes,
  };
}
