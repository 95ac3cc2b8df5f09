/** How the commands differ in what they take from a folder. */
export interface InputPolicy {
  /**
   * A gate checks every proof, whatever its name, and lists everything that could hide one.
   * Otherwise, only `.chain` and `.proof` files are checked, and only text files are listed.
   */
  readonly isGate: boolean;
  /** Whether a folder that has scenarios gets the advice to replay them. */
  readonly suggestsScenarios: boolean;
}

/** The policy of `check`, with or without `--fix` and `--watch`. */
export const CHECK_INPUTS: InputPolicy = { isGate: false, suggestsScenarios: true };

export const VERIFY_INPUTS: InputPolicy = { isGate: true, suggestsScenarios: false };
