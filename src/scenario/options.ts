/** The options of `scenarios`, as every stage receives them. */
export interface ReplayOptions {
  /** Whether the user's scenarios may run code and write files. Bundled ones always may. */
  readonly trust?: true | undefined;
  /** Whether a changed result becomes the new expectation of a JSON scenario. */
  readonly update?: true;
  /** Whether any warning fails the command, and cancels all updates. */
  readonly strict?: boolean;
  /** Whether everything that is unchecked is a failure instead of a notice. */
  readonly forbidUnchecked?: boolean;
  /**
   * What happens to a proof that has no `# expect` line and that no scenario names. By default it
   * is replayed, and must be accepted. `list` only reports it as unchecked.
   */
  readonly plainProofs?: 'replay' | 'list';
}

/** The time limit of a scenario, in seconds. */
export const DEFAULT_TIMEOUT = 120;
