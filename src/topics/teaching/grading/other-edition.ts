import type { Assignment, Part } from './assignment.js';
import { type Grade, hasFault, NO_CREDIT, simpleMarking, startsElsewhere } from './grade.js';

export function isForOtherSheet(grade: Grade): boolean {
  return startsElsewhere(grade) || hasFault(grade, 'submission.other-sheet');
}

/**
 * Leaves each wrong answer open if it fits the same exercise in another edition of the worksheet.
 * @param variant the index of the student's variant
 * @param regrade grades the student's files against other parts
 */
export async function reviewOtherEdition(
  grades: readonly Grade[],
  { otherEdition }: Assignment,
  variant: number,
  regrade: (parts: readonly Part[]) => Promise<readonly Grade[]>,
): Promise<readonly Grade[]> {
  if (otherEdition === undefined || grades.every((it) => it.status === 'right')) return grades;
  const parts = (await otherEdition.variants())[variant] ?? [];
  const doubtful = grades.filter(({ part, status, file }) => {
    const other = parts.find((it) => it.name === part?.name);
    return status !== 'right' && file && other && questionOf(other) !== questionOf(part!);
  });
  const others = doubtful.length > 0 ? await regrade(parts) : [];
  const { number } = otherEdition;
  const message =
    `the answer fits edition ${number} of this worksheet; if that is the one that was handed ` +
    `out, grade with --edition ${number}`;
  return grades.map((grade) => {
    const other =
      doubtful.includes(grade) && others.find((it) => it.part?.name === grade.part!.name);
    return other && fitsBetter(other, grade)
      ? { ...grade, ...simpleMarking('open', 'submission.other-sheet', message), ...NO_CREDIT }
      : grade;
  });
}

/** Returns a key that parts with the same question share. */
function questionOf(part: Part): string {
  return JSON.stringify('requirements' in part ? part.requirements : 'codes' in part && part.codes);
}

function fitsBetter(other: Grade, grade: Grade): boolean {
  const isAttempt = other.tally !== undefined && !isForOtherSheet(other);
  return other.status === 'right' || (isAttempt && isForOtherSheet(grade));
}
