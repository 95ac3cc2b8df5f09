import type { ProblemQuestion } from '../../model/problem/question.js';

/**
 * What a user asks of a proof. A command builds it once from its options, and the same value
 * reaches the checker, `judge` and the report. It is plain data, so that a page can embed it.
 */
export interface Goal {
  /** The default is `bound`. */
  readonly asksFor?: GoalExtent | undefined;
  /** Only with `accept` does a sketch pass. */
  readonly gaps?: GapRule | undefined;
  /** The required ends, as the user wrote them. */
  readonly from?: string | undefined;
  readonly to?: string | undefined;

  readonly processes?: number | undefined;
  readonly faulty?: number | undefined;
  readonly rounds?: number | undefined;
  readonly question?: ProblemQuestion | undefined;
  /** Whether f and the rounds come from the executions of a chain in quotes, not from the user. */
  readonly hasInferredRounds?: boolean | undefined;
  /** Whether the user has chosen the size or the rounds, so that a proof may rule out 0 rounds. */
  readonly allowsZeroRounds?: boolean | undefined;

  /**
   * Whether the text is a fragment: an argument with neither a header nor a model line. It is the
   * question itself, so it is not expected to prove the bound, and it is nobody's draft.
   */
  readonly isFragment?: boolean | undefined;
  /** Whether the text is itself an argument on the command line, and so is in no file. */
  readonly isQuoted?: boolean | undefined;
}

/**
 * How much a proof has to show, from the most to the least.
 * - `finished-proof`: the whole bound, which no other field can lower. `verify` asks for this.
 * - `bound`: the whole bound, unless the goal names other rounds or accepts gaps.
 * - `part`: a chain between the user's own ends, or those of a fragment.
 * - `links`: valid links with any ends, as in a shard.
 */
export type GoalExtent = 'finished-proof' | 'bound' | 'part' | 'links';

/**
 * What happens to a gap, where ≈ leaves out links.
 * - `reject`: it is a fault.
 * - `decide`: the checker finds out whether a chain fills it.
 * - `check`: the kernel also checks that chain. The proof is still unfinished.
 * - `accept`: it is checked in the same way, and the proof passes as a sketch.
 */
export type GapRule = 'reject' | 'decide' | 'check' | 'accept';

/** What is asked of a file if the user states nothing: the whole bound for the file's own model. */
export const DEFAULT_GOAL: Goal = {};

/** Whether less than the bound will do. The rounds then default to f, and not to the bound's. */
export function isPartEnough({ asksFor }: Pick<Goal, 'asksFor'>): boolean {
  return asksFor === 'part' || asksFor === 'links';
}

/** The rounds that the user has chosen, in place of those of the whole bound. */
export function chosenRounds({ rounds, hasInferredRounds }: Goal): number | undefined {
  return hasInferredRounds ? undefined : rounds;
}

/** What advice calls the text that is checked. */
export type TextNoun = 'file' | 'chain';

export function nounOf({ isQuoted }: Pick<Goal, 'isQuoted'> = {}): TextNoun {
  return isQuoted ? 'chain' : 'file';
}
