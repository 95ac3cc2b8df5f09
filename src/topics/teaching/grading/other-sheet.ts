import type { Assignment, Part } from './assignment.js';
import { type Grade, hasFault, leaveOpen, startsElsewhere } from './grade.js';

/** Grades one student's files against the given parts, such as those of another variant. */
export type GradeAgainst = (parts: readonly Part[]) => Promise<readonly Grade[]>;

export function isForOtherSheet(grade: Grade): boolean {
  return startsElsewhere(grade) || hasFault(grade, 'submission.other-sheet');
}

/**
 * Leaves each wrong answer open if it fits the same exercise on one of the `otherEditions`.
 * @param variant the index of the student's variant
 */
export async function reviewOtherEditions(
  grades: readonly Grade[],
  { otherEditions = [] }: Assignment,
  variant: number,
  gradeAgainst: GradeAgainst,
): Promise<readonly Grade[]> {
  if (grades.every((it) => it.status === 'right')) return grades;

  const fits: { readonly message: string; readonly answers: readonly Grade[] }[] = [];
  for (const { message, variants } of otherEditions) {
    const parts = (await variants())[variant] ?? [];
    fits.push({ message, answers: await fittingAnswers(grades, parts, gradeAgainst) });
  }

  // The worksheets share some exercises, so the one that explains the most answers is named.
  fits.sort((a, b) => b.answers.length - a.answers.length);
  return grades.map((grade) => {
    const message = fits.find((it) => it.answers.includes(grade))?.message;
    if (message === undefined) return grade;
    return leaveOpen(grade, { code: 'submission.other-sheet', message });
  });
}

/** Returns the grades whose answers fit these parts better than their own. */
export async function fittingAnswers(
  grades: readonly Grade[],
  parts: readonly Part[],
  gradeAgainst: GradeAgainst,
): Promise<readonly Grade[]> {
  const doubtful = grades.filter(({ part, status, file }) => {
    const other = parts.find((it) => it.name === part?.name);
    return status !== 'right' && file && other && questionOf(other) !== questionOf(part!);
  });
  const others = doubtful.length > 0 ? await gradeAgainst(parts) : [];
  return doubtful.filter((grade) => {
    const other = others.find((it) => it.part?.name === grade.part!.name);
    return other !== undefined && fitsBetter(other, grade);
  });
}

/** Returns a key that parts with the same question share. */
function questionOf(part: Part): string {
  if (part.kind === 'algorithm') return part.kind;
  return JSON.stringify(part.kind === 'chain' ? part.requirements : part.codes);
}

function fitsBetter(other: Grade, grade: Grade): boolean {
  const isAttempt = other.tally !== undefined && !isForOtherSheet(other);
  return other.status === 'right' || (isAttempt && isForOtherSheet(grade));
}
