/** A manual score or comment, and what it was entered for. */
export interface KeptEdit {
  /** The name of its part, or else that of the total or the comment. */
  readonly entry: string;
  /** The points, or the comment's hash. */
  readonly value: string;
  /** What the instructor saw. It is null if the cell may just as well be an old result. */
  readonly basis: ScoreBasis | null;
  readonly today: ScoreBasis;
  /** Set if `basis` is unknown, or differs from `today` in this field. */
  readonly doubt: 'origin' | keyof ScoreBasis | undefined;
  /** Whether a reason for doubt has come up since the last run. */
  readonly isNews: boolean;
}

/** What a score is about. It is stored as JSON. */
export interface ScoreBasis {
  /** The points without any edit. Null for an answer that needs review. */
  readonly computed: number | null;
  /** Null if it is only known to have changed. */
  readonly maximum: number | null;
  /** The fingerprint of the submitted files. */
  readonly answer: string;
}
