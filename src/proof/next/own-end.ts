import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { isSame } from '../../model/notation/same-execution.js';
import { advance, type Course } from './course.js';
import { type PlannedLink, planLink } from './induction.js';
import type { ProofGoal } from './next-step.js';

/** Following the induction for this many links takes about a tenth of a second. */
const MAX_FOLLOWED_LINKS = 2000;
/** Each link takes longer with more processes, so this limits the product of both. */
const MAX_WORK = 40_000;

/** The first link on the way to an execution. It has only the goals that are achieved by then. */
export interface LinkTowardsEnd extends PlannedLink {
  /** The goals that are achieved before the last link, and so are less than the whole way. */
  readonly earlyGoals: readonly ProofGoal[];
}

/** Returns the induction's next link if the induction passes through an execution. */
export function planLinkTo(
  model: Model,
  start: Course,
  end: Execution,
): LinkTowardsEnd | undefined {
  const first = planLink(model, start);
  const maxLinks = Math.min(MAX_FOLLOWED_LINKS, MAX_WORK / model.n);

  let course = start;
  let link = first;
  // The number of outer goals that every link so far has served.
  let unfinished = first?.goals.length ?? 0;
  for (let links = 0; first && link && links < maxLinks; links++) {
    course = advance(model, course, link.execution);
    link = planLink(model, course);
    const unfinishedBefore = unfinished;
    unfinished = Math.min(unfinished, sharedGoals(first.goals, link?.goals ?? []));
    if (isSame(course.execution, end, model.rounds)) {
      const { goals } = first;
      return {
        ...first,
        goals: goals.slice(unfinished),
        earlyGoals: goals.slice(unfinishedBefore),
      };
    }
  }
  return undefined;
}

/** Counts the outer goals that two links share. A goal's reason changes as it is worked on. */
function sharedGoals(one: readonly ProofGoal[], other: readonly ProofGoal[]): number {
  const keyOf = (goal: ProofGoal | undefined): string => JSON.stringify({ ...goal, reason: '' });
  const different = one.findIndex((goal, depth) => keyOf(goal) !== keyOf(other[depth]));
  return different < 0 ? one.length : different;
}
