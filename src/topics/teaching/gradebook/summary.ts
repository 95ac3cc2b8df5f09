import { addToGroup, groupBy } from '../../../support/collections/groups.js';
import { type Grade, pointsOf, proposedPoints } from '../grading/grade.js';
import {
  type Gradebook,
  gradesToReview,
  maxPoints,
  type StudentGrades,
  totalOf,
} from '../grading/gradebook.js';
import { sumOf } from '../points.js';

/** The gradebook as machine-readable data. */
export function gradebookData(book: Gradebook): object {
  const { assignment, students, changes, warnings } = book;
  return {
    assignment: assignment.title,
    points: maxPoints(assignment),
    students: students.map((it) => ({
      name: it.student.name,
      participant: it.student.participant,
      number: it.student.number,
      variant: it.variant,
      isAbsent: it.isAbsent,
      isUnlisted: it.isUnlisted,
      candidates: it.candidates?.map(({ name, number }) => ({ name, number })),
      matches: it.matches,
      points: totalOf(it) ?? null,
      submissions: it.grades.map(submissionData),
    })),
    summary: { ...summaryOf(book), openCauses: reviewGroups(book) },
    changedGrades: changes,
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
    proposedPoints: proposedPoints(grade),
    of: part?.points,
    override,
    ...(tally && { [tally.unit]: tally.of, right: tally.right }),
    tests: grade.tests?.map(({ title, status, weight, failure }) => ({
      title,
      status,
      weight,
      failure,
    })),
    gaps: grade.gaps,
    diagnostics: grade.faults('all'),
    notes,
  };
}

type NameOf = (student: StudentGrades) => string;

function plainName({ student }: StudentGrades): string {
  return student.name;
}

interface Entry {
  readonly student: string;
  readonly grade: Grade;
}

/** Statistics for the students who submitted something. */
export function summaryOf({ assignment, students }: Gradebook, nameOf: NameOf = plainName) {
  const present = students.filter((it) => !it.isAbsent);
  const parts = assignment.parts.map(({ name, points }, i) => ({
    part: name,
    of: points,
    entries: present.map((it) => ({ student: nameOf(it), grade: it.grades[i]! })),
  }));
  const wrong = parts.map(({ part, entries }) => ({
    part,
    entries: entries.filter((it) => it.grade.status === 'wrong'),
  }));
  return {
    parts: parts.map(({ entries, ...part }) => ({ ...part, ...pointStatistics(entries) })),
    mistakes: wrong
      .flatMap(({ part, entries }) => countMistakes(entries).map((it) => ({ part, ...it })))
      .sort((a, b) => b.students - a.students),
    /** The students whose algorithms fail a test in the same way. */
    equalFailures: wrong
      .flatMap(({ part, entries }) =>
        groupStudents(entries, (it) =>
          it.tests ? mistakesOf(it).map(({ message }) => message) : [],
        ).map(([failure, authors]) => ({
          part,
          failure,
          students: authors,
        })),
      )
      .sort((a, b) => b.students.length - a.students.length),
    /** Correct answers are often identical, so only identical wrong ones are of interest. */
    equalWrongAnswers: wrong.flatMap(({ part, entries }) =>
      groupStudents(entries, (it) => (it.content ? [it.content] : [])).flatMap(([, authors]) =>
        authors.length > 1 ? [{ part, students: authors }] : [],
      ),
    ),
  };
}

/** The students whose answers need review for the same reason, the largest group first. */
export function reviewGroups({ students }: Gradebook, nameOf: NameOf = plainName) {
  const open = students.flatMap((own) =>
    gradesToReview(own).flatMap(({ part, review }) =>
      review ? [{ part: part!.name, ...review, student: nameOf(own) }] : [],
    ),
  );
  return [...groupBy(open, ({ part, title }) => `${part} ${title}`).values()]
    .map((group) => {
      const { part, title, action } = group[0]!;
      return { part, title, action, students: group.map(({ student }) => student) };
    })
    .sort((a, b) => b.students.length - a.students.length);
}

function pointStatistics(entries: readonly Entry[]) {
  const points = entries.flatMap((it) => pointsOf(it.grade) ?? []);
  return {
    mean: points.length === 0 ? null : Number((sumOf(points) / points.length).toFixed(2)),
    right: entries.filter((it) => it.grade.status === 'right').length,
    graded: points.length,
    different: new Set(entries.flatMap((it) => it.grade.content ?? [])).size,
  };
}

/**
 * Counts the students who make each kind of mistake. Messages name executions, which differ between
 * variants, so the most common message stands for its kind.
 */
function countMistakes(entries: readonly Entry[]): { mistake: string; students: number }[] {
  const mistakes = entries.flatMap(({ grade }) => mistakesOf(grade));
  return [...groupBy(mistakes, ({ kind }) => kind).values()].map((group) => {
    const byMessage = [...groupBy(group, ({ message }) => message)];
    const [message] = byMessage.reduce((a, b) => (b[1].length > a[1].length ? b : a));
    const mistake = byMessage.length > 1 ? `for example, ${message}` : message;
    return { mistake, students: group.length };
  });
}

/** Returns an answer's first mistake of each kind, in the words of the student's row. */
function mistakesOf({ mistakes, faults }: Grade): readonly { kind: string; message: string }[] {
  const all =
    mistakes?.map((message) => ({ kind: message, message })) ??
    faults('few').map(({ code, message }) => ({ kind: code, message }));
  return [...groupBy(all, ({ kind }) => kind).values()].flatMap((group) => group.slice(0, 1));
}

/** The students for each key. */
function groupStudents(entries: readonly Entry[], keysOf: (grade: Grade) => readonly string[]) {
  const groups = new Map<string, string[]>();
  for (const { student, grade } of entries)
    for (const key of new Set(keysOf(grade))) addToGroup(groups, key, student);
  return [...groups];
}
