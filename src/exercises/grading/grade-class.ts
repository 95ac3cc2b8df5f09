import { groupBy } from '../../collections/groups.js';
import type { Reading } from '../../input/reading.js';
import { list } from '../../text/list.js';
import type { AsyncWork } from '../../work.js';
import type { Roster } from '../class/roster.js';
import { finderOf } from '../class/student.js';
import { PartNames } from '../handed-in/sections.js';
import { type Submission, type SubmittedFile, submissionsIn } from '../handed-in/submission.js';
import type { Assignment, Part } from './assignment.js';
import { type Grade, type Gradebook, hasFault, marked, type StudentGrades } from './grade.js';
import { gradeStudent } from './grade-student.js';
import { onlyChains } from './sheet-assignment.js';

/** What a class has handed in. */
export interface HandedIn {
  readonly files: readonly SubmittedFile[];
  /** The name of the folder or archive. */
  readonly name: string;
  readonly roster?: Roster | undefined;
  readonly reading: () => Reading;
}

/** Grades all students, and tells how many are done. No file stops the others. */
export async function* gradeClass(
  assignment: Assignment,
  handedIn: HandedIn,
): AsyncWork<Gradebook> {
  const { files, name, roster, reading } = handedIn;
  const { parts, variants = [parts] } = assignment;
  const names = new PartNames(parts.map((it) => it.name));
  const students: StudentGrades[] = [];
  for (const { files: own, ...seat } of seated(submissionsIn(files, names, name), roster)) {
    const sheet = variants.length === 1 ? parts : variants[(seat.variant ?? 0) - 1];
    const grades = sheet
      ? await gradeStudent(own, { parts: sheet, names, reading })
      : parts.map(unknownSheet);
    yield students.push({ ...seat, grades, isAbsent: own.length === 0 });
  }
  if (wasOnPaper(assignment, students)) return yield* gradeClass(onlyChains(assignment), handedIn);
  students.sort(
    ({ student: a }, { student: b }) => Number(a.name > b.name) - Number(a.name < b.name),
  );
  const book = { assignment, students, warnings: assignment.warnings ?? [] };
  return assignment.variants ? withOtherSheets(book, variants.length > 1) : book;
}

type Seat = Submission & Pick<StudentGrades, 'variant' | 'isUnlisted'>;

/** Every student of the roster, with or without files, and then those who are not on it. */
function seated(submissions: readonly Submission[], roster: Roster | undefined): readonly Seat[] {
  if (roster === undefined) return submissions;
  const folders = submissions.map((it) => it.student);
  const find = finderOf(roster.students, folders);
  const found = groupBy(submissions, (it) => find(it.student));
  const unlisted = found.get(undefined) ?? [];
  const listed = roster.students.map((student) => {
    const own = found.get(student) ?? [];
    const participants = new Set(own.flatMap((it) => it.student.participant ?? []));
    // Two participants with one name are two students.
    if (participants.size > 1) unlisted.push(...own.splice(0));
    const participant =
      student.participant ?? own.find((it) => it.student.participant)?.student.participant;
    return {
      student: { ...student, participant },
      variant: student.variant,
      files: own.flatMap((it) => it.files),
    };
  });
  return [...listed, ...unlisted.map((it) => ({ ...it, isUnlisted: true }))];
}

function unknownSheet(part: Part): Grade {
  const message = 'the roster does not say which sheet this student had';
  return { part, ...marked('open', 'submission.other-sheet', message) };
}

/** Sheets of the first edition had no forms for short answers, and are graded as they were. */
function wasOnPaper(
  { parts, mayBeOnPaper }: Assignment,
  students: readonly StudentGrades[],
): boolean {
  const hasForm = (it: Grade) => it.tally?.unit === 'lines';
  const isMixed = parts.some((it) => 'demands' in it) && parts.some((it) => 'questions' in it);
  return mayBeOnPaper === true && isMixed && !students.some((it) => it.grades.some(hasForm));
}

/**
 * Answers to another sheet cost no points where the fault may be the teacher's: if most of a class
 * has them, or if a student may have got another variant than the roster says.
 */
function withOtherSheets(book: Gradebook, hasVariants: boolean): Gradebook {
  const isElsewhere = (it: Grade) =>
    hasFault(it, 'claim.start', 'claim.model', 'submission.other-sheet');
  const parts = book.assignment.parts.flatMap(({ name }, i) => {
    const read = book.students.map((it) => it.grades[i]!).filter((it) => it.tally);
    const others = read.filter(isElsewhere).length;
    return others >= 2 && others > read.length / 2 ? [name] : [];
  });
  const opened = (it: Grade): Grade => {
    const isDoubtful = parts.includes(it.part?.name ?? '') || (hasVariants && isElsewhere(it));
    return isDoubtful && it.status === 'wrong' && it.file ? { ...it, status: 'open' } : it;
  };
  const warning =
    `Most answers to ${list(parts)} are for another sheet: the salt or the seed is probably ` +
    'wrong. Give the number, --salt, -n, -f, --exercises, --difficulty, --first-process, ' +
    '--roster and --variants as you did for the worksheet.';
  const advice = hasVariants ? ' If all had the same sheet, add --variants 1.' : '';
  return {
    ...book,
    students: book.students.map((it) => ({ ...it, grades: it.grades.map(opened) })),
    warnings: [...book.warnings, ...(parts.length > 0 ? [warning + advice] : [])],
  };
}
