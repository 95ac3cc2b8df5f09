import type { RunSetting } from '../../algorithm/setting.js';

/**
 * How to search for a counterexample. `proof` follows the lower bound's proof, which requires
 * rounds ≤ min(f, n−2), or ⌊min(f, n−k−1)/k⌋ for k-set agreement. `exhaustive` searches all
 * executions, and `random` samples them. With Byzantine failures and n ≤ 3f, every method also
 * uses the proof that consensus is impossible in any number of rounds.
 */
export type Method =
  /**
   * `samples` also reports the decisions in that many executions along the chain. `trials` counts
   * the failures in each execution of the chain over that many coins, drawn from `seed`.
   */
  | {
      readonly kind: 'proof';
      readonly samples?: number;
      readonly trials?: number;
      readonly seed?: number;
    }
  /** `limit`: maximum number of states (or executions, if they cannot be merged). */
  | { readonly kind: 'exhaustive'; readonly limit?: number | undefined }
  /**
   * `limit` is the number of executions (default: 10,000), and `seed` selects them (default: 1).
   */
  | {
      readonly kind: 'random';
      readonly limit?: number | undefined;
      readonly seed?: number | undefined;
    };

/** The options of `refute`. Only `n` and `f` are required. */
export interface Request extends RunSetting {
  /**
   * Default: follow the proof. If it does not apply, or if `properties` are given, search all
   * executions, up to an amount of work that takes about 20 s.
   */
  readonly method?: Method;
  /** Maximum number of executions for shrinking the counterexample. Default: 1000. */
  readonly shrinkLimit?: number;
  /** Whether to also find the smallest n and f with a counterexample. Default: false. */
  readonly smallest?: boolean;
  /** Whether to add the causes of a counterexample. Default: false. */
  readonly explain?: boolean;
  /** Whether to add the trace of a counterexample. Default: false. */
  readonly isTraced?: boolean;
  /**
   * Whether to add an example execution and decision statistics to a proof, and a smaller size to
   * a search that is out of reach. Default: false.
   */
  readonly overview?: boolean;
}
