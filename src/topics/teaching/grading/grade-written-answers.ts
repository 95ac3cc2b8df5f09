import type { Attempt } from '../submissions/attempt.js';
import { readFiles } from '../submissions/read-files.js';
import { hasNotation } from '../submissions/skipped-lines.js';
import type { NamedFile } from '../submissions/submission.js';
import type { TextPart } from './assignment.js';
import { missingGrade, strayFileGrade } from './file-grades.js';
import { fixedFaults, type Grade, timedGrade } from './grade.js';
import { gradeAttempts } from './grade-attempts.js';
import { type GroupedAttempts, matchAttempts } from './match-attempts.js';
import type { StudentTask } from './student-task.js';

/*
 * Grades one student's written answers. A part is one exercise of the assignment, and is answered
 * with a chain or with a form of short answers. An attempt is a file, or a section of one, that may
 * answer a part. If it is unclear what the student meant, the grade gets the status `open`, which
 * means that the instructor must review it.
 */

/** The grades for one student's written answers. */
export interface WrittenGrades {
  /** Has a grade for every part of the task. */
  readonly byPart: ReadonlyMap<TextPart, Grade>;
  /** One grade for each chain file with an answer that matches no part. */
  readonly strays: readonly Grade[];
}

/** Reads a student's files, matches the attempts in them to parts, and grades every part. */
export async function gradeWrittenAnswers(
  files: readonly NamedFile[],
  task: StudentTask,
): Promise<WrittenGrades> {
  const { parts, pause } = task;
  const read = await readFiles(files, task.names, task.reading);
  if (read.kind === 'invalid') {
    const faults = fixedFaults([read.diagnostic]);
    const byPart = new Map<TextPart, Grade>(
      parts.map((part) => [part, { part, status: 'open', faults }]),
    );
    return { byPart, strays: [] };
  }

  const pausable = read.attempts.map((attempt) => ({ ...attempt, pause }));
  const attempts = await matchAttempts(pausable, task);
  const answered = await gradeAnsweredParts(attempts, task);

  const byPart = new Map<TextPart, Grade>();
  for (const part of parts) {
    const grade =
      answered.get(part) ?? missingGrade(part, possibleAnswersTo(part, attempts, answered));
    byPart.set(part, detachFromFile(grade));
  }
  return { byPart, strays: strayGrades(attempts.unmatched, parts).map(detachFromFile) };
}

/** Grades each part that has at least one attempt. */
async function gradeAnsweredParts(
  { all, byPart, unmatched }: GroupedAttempts,
  task: StudentTask,
): Promise<ReadonlyMap<TextPart, Grade>> {
  const fragments = all.filter((attempt) => attempt.mayBeFragment);

  const answered = new Map<TextPart, Grade>();
  for (const [part, attempts] of byPart) {
    if (attempts.length > 0)
      answered.set(
        part,
        await timedGrade(() => gradeAttempts(attempts, { unmatched, fragments }, part, task)),
      );
  }
  return answered;
}

/** Returns the attempts that may contain the answer to a part that has no attempt of its own. */
function possibleAnswersTo(
  part: TextPart,
  { all, unmatched }: GroupedAttempts,
  answered: ReadonlyMap<TextPart, Grade>,
): readonly Attempt[] {
  const pathsToReview = [...answered.values()]
    .filter((grade) => grade.status === 'open')
    .map((grade) => grade.file);
  // A multi-part file that was not fully read may contain the answer to any part.
  const partlyRead = all.filter(
    ({ file, skipped, hasSeveral }) =>
      (file.part === undefined || hasSeveral) &&
      (pathsToReview.includes(file.path) || skipped?.some((line) => hasNotation(line.text))),
  );

  const withHeading = all.filter((attempt) => attempt.headed?.includes(part.name));
  const guessed = all.filter((attempt) => attempt.mayAnswerAnyPart);
  return [...unmatched, ...withHeading, ...partlyRead, ...guessed];
}

/** Returns one grade for each chain file among the unmatched attempts. */
function strayGrades(unmatched: readonly Attempt[], parts: readonly TextPart[]): readonly Grade[] {
  const files = new Set(unmatched.map((attempt) => attempt.file));
  const chainFiles = [...files].filter((file) => /\.chain$/i.test(file.name));
  return chainFiles.map((file) => strayFileGrade(file, parts));
}

/**
 * Copies what a grade says about a file. Closures and substrings would keep the whole file in
 * memory until the last student is graded.
 */
function detachFromFile(grade: Grade): Grade {
  const [few, all] = structuredClone([grade.faults('few'), grade.faults('all')] as const);
  return { ...grade, faults: fixedFaults(few, all), content: structuredClone(grade.content) };
}
