/** How much a user asks a proof to prove. It is plain data, so that a page can embed it. */
export interface Goal {
  /** Set by `verify`, for which no other field can ask for less than the whole bound. */
  readonly isWholeBound?: boolean | undefined;
  /** Whether valid links are enough, as they are for a shard. */
  readonly acceptsAnyEnds?: boolean | undefined;
  /** The ends that the user has chosen. If they rule out the bound, only a part is asked for. */
  readonly chosenEnds?: { readonly start: boolean; readonly end: boolean } | undefined;
  readonly allowsGaps?: boolean | undefined;
  /** The rounds that the user has chosen, in place of those of the whole bound. */
  readonly rounds?: number | undefined;
  /** The rounds that the user's f implies. They apply if only a part of a proof is asked for. */
  readonly impliedRounds?: number | undefined;
  /** Whether the user has chosen the size or the rounds, so that a proof may rule out 0 rounds. */
  readonly allowsZeroRounds?: boolean | undefined;
  /** The failures that the user has asked about, if any. A size implies crashes. */
  readonly failures?: 'byzantine' | 'crash' | undefined;
  /**
   * Whether the text is a fragment: an argument with neither a header nor a model line. It is the
   * question itself, so it is not expected to prove the bound, and it is nobody's draft.
   */
  readonly isFragment?: boolean | undefined;
}

/** What is asked of a file if the user states nothing: the whole bound for the file's own model. */
export const DEFAULT_GOAL: Goal = {};
