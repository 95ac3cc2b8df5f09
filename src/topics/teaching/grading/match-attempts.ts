import type { Attempt } from '../submissions/attempt.js';
import type { TextPart } from './assignment.js';
import { hasFault, type Marking, startsElsewhere } from './grade.js';
import { markAnswer } from './mark-answer.js';
import type { StudentTask } from './student-task.js';

/** A student's attempts, grouped by the part for which they count. */
export interface GroupedAttempts {
  readonly all: readonly Attempt[];
  readonly byPart: ReadonlyMap<TextPart, readonly Attempt[]>;
  /** The attempts that count for no part. */
  readonly unmatched: readonly Attempt[];
}

/** Repository files that are not answers. */
const NON_ANSWER_FILE = /^(?:readme|license)\b/i;

/**
 * Decides which part each of a student's attempts counts for. It tries to find a part for each
 * answer that names none, and drops files such as a README.
 */
export async function matchAttempts(
  attempts: readonly Attempt[],
  task: StudentTask,
): Promise<GroupedAttempts> {
  const relevant = attempts.filter(({ file, text, isAnswer }) => {
    const isNonAnswer = NON_ANSWER_FILE.test(file.name) || text.includes('"sameview/assignment"');
    return !isNonAnswer || isAnswer || file.part !== undefined;
  });

  const matched = await matchUnnamed(relevant, task, { allowsOtherN: false });
  // A chain whose header names another n only gets a part that is still unanswered afterwards.
  const all = await matchUnnamed(matched, task, { allowsOtherN: true });
  return groupAttempts(all, task.parts);
}

/** Matches each answer without a part in turn, so that a later one sees the earlier matches. */
async function matchUnnamed(
  attempts: readonly Attempt[],
  task: StudentTask,
  { allowsOtherN }: { readonly allowsOtherN: boolean },
): Promise<readonly Attempt[]> {
  const answered = new Set(attempts.map(({ part }) => part));
  const mayResize = ({ name }: TextPart): boolean => allowsOtherN && !answered.has(name);

  const matched: Attempt[] = [];
  for (const attempt of attempts) {
    const needsPart = attempt.isAnswer && attempt.part === undefined;
    const match = needsPart ? await matchToPart(attempt, task, mayResize) : undefined;
    answered.add(match?.part);
    matched.push({ ...attempt, ...match });
  }
  return matched;
}

/** How well a chain fits a part. A higher score is a better fit. */
const FIT = {
  /** The part asks for short answers, or for another model or first execution. */
  unrelated: 0,
  /** The part asks for another last or intermediate execution. */
  sameStart: 1,
  /** The chain seems to be meant for the part, but does not solve it. */
  attempted: 2,
  solved: 3,
} as const;

/**
 * Matches an unnamed chain to the part that it fits best. It matches no part if there is a tie, or
 * if all parts are unrelated.
 * @param mayResize whether a part can be solved by a chain whose header names another n
 */
async function matchToPart(
  attempt: Attempt,
  { parts, reading, statedFirst }: StudentTask,
  mayResize: (part: TextPart) => boolean,
): Promise<Pick<Attempt, 'part' | 'mayBeFragment' | 'mayAnswerAnyPart'>> {
  const markings = await Promise.all(
    parts.map((part) =>
      part.kind === 'chain' ? markAnswer(attempt, part, reading(), statedFirst) : undefined,
    ),
  );

  const fits = parts.map((part, index) => fitOf(markings[index], mayResize(part)));
  const bestFit = Math.max(FIT.sameStart, ...fits);
  const [bestPart, tiedPart] = parts.filter((_, index) => fits[index] === bestFit);

  const solvesNoPart = bestFit < FIT.solved;
  return {
    part: tiedPart ? undefined : bestPart?.name,
    mayBeFragment: solvesNoPart && !/sameview\/chain/i.test(attempt.text),
    mayAnswerAnyPart: solvesNoPart && markings.some((marking) => marking?.status === 'open'),
  };
}

/** Returns the `FIT` of a chain. A part with short answers has no `marking`. */
function fitOf(marking: Marking | undefined, mayResize: boolean): number {
  if (marking === undefined || startsElsewhere(marking)) return FIT.unrelated;
  if (marking.status === 'right')
    return marking.isResized && !mayResize ? FIT.unrelated : FIT.solved;
  return hasFault(marking, 'claim.end', 'claim.execution') ? FIT.sameStart : FIT.attempted;
}

/** Groups attempts by part. If the only part has no attempt, it takes over all unmatched ones. */
function groupAttempts(all: readonly Attempt[], parts: readonly TextPart[]): GroupedAttempts {
  const unmatched = all.filter((attempt) => !parts.some(({ name }) => name === attempt.part));
  const onlyPart = parts.length === 1 ? parts[0] : undefined;
  if (onlyPart && unmatched.length === all.length)
    return { all, byPart: new Map([[onlyPart, unmatched]]), unmatched: [] };

  const attemptsAt = ({ name }: TextPart) => all.filter((attempt) => attempt.part === name);
  return { all, byPart: new Map(parts.map((part) => [part, attemptsAt(part)])), unmatched };
}
