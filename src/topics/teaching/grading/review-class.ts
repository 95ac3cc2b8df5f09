/* Doubts about a worksheet's grades that only show in the class as a whole. */

import { list } from '../../../support/text/list.js';
import { type Grade, hasFault, simpleMarking } from './grade.js';
import { type Gradebook, labelOf, withGradeWarnings } from './gradebook.js';
import { missesExercise, variantNames, withCreditProposed } from './other-variant.js';

/** Leaves the grades open that may be due to the instructor's options, and says what to check. */
export function reviewClass(book: Gradebook): Gradebook {
  const missed = partsMissedByMost(book);
  const unanswered = book.assignment.mayBeShorter ? unansweredParts(book) : [];
  const review = (grade: Grade): Grade => {
    const name = grade.part?.name ?? '';
    if (unanswered.includes(name)) return asPossiblyNotAsked(grade, name);
    return missed.includes(name) && grade.file ? withCreditProposed(grade) : grade;
  };
  // A student who submitted nothing has no points, whatever the worksheet was.
  const students = book.students.map((student) =>
    student.isAbsent ? student : { ...student, grades: student.grades.map(review) },
  );

  return withGradeWarnings(
    { ...book, students },
    ...(missed.length > 0 && !areMostExplained(book) ? [] : ownerWarnings(book)),
    missed.length > 0 ? otherSheetWarning(book, missed) : undefined,
    unanswered.length > 0 ? unansweredWarning(unanswered) : undefined,
  );
}

function partsMissedByMost({ assignment, students }: Gradebook): readonly string[] {
  return assignment.parts.flatMap(({ name }, i) => {
    const read = students.flatMap(({ grades }) => (grades[i]?.tally ? grades[i] : []));
    const misses = read.filter(missesExercise).length;
    return misses >= 2 && misses > read.length / 2 ? [name] : [];
  });
}

function otherSheetWarning({ assignment }: Gradebook, parts: readonly string[]): string {
  const hasVariants = assignment.variants.length > 1;
  return (
    `Most answers to ${list(parts)} are for a different worksheet. Grade with its assignment ` +
    'file, or with the same seed, --salt, --edition, --roster and other options as the worksheet.' +
    (hasVariants ? ' If everyone had the same worksheet, add --variants 1.' : '')
  );
}

function unansweredParts({ assignment, students }: Gradebook): readonly string[] {
  const isMissing = (grade: Grade | undefined): boolean =>
    grade !== undefined && hasFault(grade, 'submission.missing');
  const present = students.filter(({ isAbsent }) => !isAbsent);
  return assignment.parts
    .filter((_, i) => present.every(({ grades }) => isMissing(grades[i])))
    .map(({ name }) => name);
}

function asPossiblyNotAsked(grade: Grade, name: string): Grade {
  const message = `${name} was not submitted, and may not have been on the worksheet`;
  const marking = simpleMarking('open', 'submission.missing', message);
  return grade.status === 'wrong' ? { ...grade, ...marking } : grade;
}

function unansweredWarning(parts: readonly string[]): string {
  return (
    `Nobody submitted ${list(parts, 'or')}. To say which exercises the worksheet had, add ` +
    '--exercises or --count.'
  );
}

/** With a wrong salt, a few students fit another variant by chance. They must not be suspected. */
function areMostExplained({ students }: Gradebook): boolean {
  const affected = students.filter(({ grades }) => grades.some(missesExercise));
  const explained = affected.filter(({ fittingVariant }) => fittingVariant !== undefined);
  return explained.length > affected.length / 2;
}

/** More students than this are not named as the owners of a variant. */
const MAX_OWNERS = 3;

function ownerWarnings({ students }: Gradebook): readonly string[] {
  const withOwners = (variants: readonly number[]): string => {
    const owners = students.filter(({ variant = 0 }) => variants.includes(variant));
    if (owners.length === 0 || owners.length > MAX_OWNERS) return variantNames(variants);
    const names = list(owners.map((owner) => labelOf(owner)));
    const verb = variants.length > 1 ? 'belong' : 'belongs';
    return `${variantNames(variants)}, which ${verb} to ${names}`;
  };

  return students.flatMap((student) => {
    const { fittingVariant, grades } = student;
    const name = labelOf(student);
    if (fittingVariant !== undefined) {
      return `${name} has answered ${withOwners([fittingVariant])}.`;
    }
    return grades.flatMap(({ part, solvedVariants }) =>
      solvedVariants ? `${name}'s ${part?.name} fits ${withOwners(solvedVariants)}.` : [],
    );
  });
}
