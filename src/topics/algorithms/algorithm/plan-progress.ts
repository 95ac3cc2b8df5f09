/** The stage that a test of an algorithm is in, and the stages that have found no violation. */
export interface PlanProgress {
  readonly current: StageOutline;
  /** In order. They are not a proof, and a restart of the test withdraws them. */
  readonly passed: readonly SearchOutline[];
}

/** What a stage does, without the details of how. Later releases may add kinds. */
export type StageOutline =
  | SearchOutline
  | {
      readonly kind:
        | 'load'
        | 'impossibility'
        | 'chain'
        | 'trials'
        | 'suggested'
        | 'plain-runs'
        | 'counterexample'
        | 'confirm'
        | 'fault'
        | 'sometimes'
        | 'malformed'
        | 'summary'
        | 'smaller-sizes';
      readonly coin?: number;
    };

/** A stage that looks for a violation in a stated set of executions. */
export type SearchOutline = (
  | { readonly kind: 'random'; readonly executions: number; readonly isEdited: boolean }
  | { readonly kind: 'each' }
  | {
      readonly kind: 'merged';
      /** With Byzantine failures. */
      readonly forged?: ForgedMessages;
      /** Whether each edit is only tried in some executions. */
      readonly isSample: boolean;
      /** Whether executions in which the algorithm throws are left out. */
      readonly skipsExceptions: boolean;
    }
) & {
  /** The value of a randomised algorithm's common coin. */
  readonly coin?: number;
};

/** The messages that the Byzantine processes of a search send. */
export type ForgedMessages =
  'own' | 'whole' | 'mixed' | 'damaged' | `edit-${'replaced' | 'added' | 'longer' | 'damaged'}`;
