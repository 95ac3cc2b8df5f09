import { SECOND_OF_WORK } from '../runtime/work-meter.js';

/** Where an exhaustive search gives up. */
export interface SearchLimits {
  /** Maximum number of states, or of executions if they cannot be merged. */
  readonly states: number;
  /** Maximum amount of work, in the units of a `WorkMeter`. */
  readonly work: number;
}

/** The limits when the caller did not request an exhaustive search. */
export const DEFAULT_LIMITS: SearchLimits = {
  states: Number.POSITIVE_INFINITY,
  work: 20 * SECOND_OF_WORK,
};

/** A state can take any amount of work, so a limit on states also limits the work. */
const [WORK_PER_STATE, MIN_WORK] = [1000, 3 * SECOND_OF_WORK];

/** The limits for a requested number of states. The default is no limit. */
export function limitsFor(states = Number.POSITIVE_INFINITY): SearchLimits {
  return { states, work: Math.max(MIN_WORK, states * WORK_PER_STATE) };
}

/** How much a merged search has covered. It merges executions that reach equal states. */
export interface MergedExtent {
  /** A state is a set of local states for each process, and stands for their combinations. */
  readonly states: number;
  readonly transitions: number;
  /** Whether the algorithm ignores process numbers, so that processes were treated as symmetric. */
  readonly isAnonymous: boolean;
  /** The maximum number of messages sent in any execution, if the search is complete. */
  readonly mostMessages?: number | undefined;
  /** Present if the search stopped at a limit. */
  readonly stop?: SearchStop;
}

/** How far a search got before it reached a limit. */
export interface SearchStop {
  /** The round that was under way. */
  readonly round: number;
  /** The number of states before the first round, and after each completed round. */
  readonly statesByRound: readonly number[];
  /** The work that was done, as roughly the seconds that it takes. */
  readonly seconds: number;
  /**
   * A rough estimate of the whole search, as a multiple of the work that was done. It assumes that
   * the number of states stops growing after this round. Missing if too little of the round was
   * done to tell.
   */
  readonly factor?: number;
  /** Why the processes were not treated as interchangeable, if that was tried. */
  readonly asymmetry?: string;
}

/** How the executions were covered: merged by state, or one by one if they cannot be merged. */
export type SearchExtent =
  | ({ readonly kind: 'merged' } & MergedExtent)
  | {
      readonly kind: 'each';
      readonly executions: number;
      readonly because: string;
      /** As in `MergedExtent`. */
      readonly mostMessages?: number;
    };
