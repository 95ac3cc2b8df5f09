import type { Execution } from '../../kernel/model/execution.js';
import { SECOND_OF_WORK } from '../runtime/work-meter.js';
import type { Menus } from './forgeries/menus.js';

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
const [WORK_PER_STATE, LEAST_WORK] = [1000, 3 * SECOND_OF_WORK];

/** The limits for a requested number of states. The default is no limit. */
export function limitsFor(states = Number.POSITIVE_INFINITY): SearchLimits {
  return { states, work: Math.max(LEAST_WORK, states * WORK_PER_STATE) };
}

/** How much a merged search has covered. */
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

/**
 * The result of a merged search. `unfit` means that the executions cannot be merged, for `reason`,
 * so there is no verdict. It has an `execution` if the algorithm misbehaved there. `menus` has what
 * could be forged in each round that was searched.
 */
export type Exhausted =
  | { readonly kind: 'broken'; readonly execution: Execution; readonly extent: MergedExtent }
  | {
      readonly kind: 'passed';
      readonly extent: MergedExtent;
      /** The latest decision round of a correct process, for each number of faulty processes. */
      readonly lastDecisions: readonly number[];
      readonly menus: readonly Menus[];
      /** Set if the executions in which the algorithm throws were left out. This is one of them. */
      readonly leftOut?: Execution | undefined;
    }
  | { readonly kind: 'limit'; readonly extent: MergedExtent; readonly menus: readonly Menus[] }
  | {
      readonly kind: 'unfit';
      readonly reason: string;
      readonly execution?: Execution;
      readonly isThrown?: boolean;
    };
