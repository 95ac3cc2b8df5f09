/** How the commands differ in what they take from a folder. */
export interface InputPolicy {
  /** Whether only `.chain` and `.proof` files count, or every file that declares a proof. */
  readonly findsProofsBy: 'extension' | 'extension or declaration';
  /** Whether a folder that has scenarios gets the advice to replay them. */
  readonly suggestsScenarios: boolean;
}

/** The policy of `check`, with or without `--fix` and `--watch`. */
export const CHECK_INPUTS: InputPolicy = { findsProofsBy: 'extension', suggestsScenarios: true };

/** `verify` is a gate, so a proof must not escape it because of its name. */
export const VERIFY_INPUTS: InputPolicy = {
  findsProofsBy: 'extension or declaration',
  suggestsScenarios: false,
};
