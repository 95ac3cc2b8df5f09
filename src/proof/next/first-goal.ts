import type { CheckedChain } from '../check/checked-chain.js';
import { courseOf } from './course.js';
import type { ProofGoal } from './next-step.js';
import { type LinkTowardsEnd, planLinkTo } from './own-end.js';
import { bigStepIn, courseOfNextLine, obstacleInModel } from './plan-next-step.js';

/** How the textbook's induction starts on its way across a step that is too big. */
export interface FirstGoal {
  /** A process to silence or to restore, or else a single change. */
  readonly goal: ProofGoal;
  /** The goal that it serves, if that is achieved within the step. */
  readonly purpose: ProofGoal | undefined;
  /** Whether the text can be continued line by line, which a sketch or a fragment cannot. */
  readonly hasNextLine: boolean;
}

/**
 * Returns the first goal, if a chain's first error is a link without a witness, and the induction
 * leads from one of its executions to the other.
 */
export async function firstGoalOfBigStep(checked: CheckedChain): Promise<FirstGoal | undefined> {
  const { model } = checked;
  const step = bigStepIn(checked);
  if (!model || !step || obstacleInModel(model)) {
    return undefined;
  }

  const followed = await courseOfNextLine(checked);
  const courses = followed
    ? [followed]
    : [1, 0].map((target) => ({
        ...courseOf(model, step.before, [], target),
        waypoint: step.after,
      }));

  for (const course of courses) {
    const link = planLinkTo(model, course, step.after);
    const goals = link && nearestGoal(link);
    if (goals) {
      return { ...goals, hasNextLine: followed !== undefined };
    }
  }
  return undefined;
}

/** Picks the innermost goal that is about a whole process, or else the link's own change. */
function nearestGoal({
  goals,
  earlyGoals,
}: LinkTowardsEnd): Omit<FirstGoal, 'hasNextLine'> | undefined {
  const change = earlyGoals.at(-1);
  const goal =
    earlyGoals.findLast(({ kind }) => kind === 'silence' || kind === 'restore') ?? change;
  if (!goal || !change) {
    return undefined;
  }

  // A process is silenced round by round, starting with the last one in which it sends.
  const round = goal.kind === 'silence' && change.kind === 'remove' ? change.round : undefined;
  return { goal: { ...goal, ...(round && { round }) }, purpose: goals[goals.indexOf(goal) - 1] };
}
