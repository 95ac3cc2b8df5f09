import type { MessageTerm } from '../../../algorithm/messages/term.js';

/**
 * Which messages the Byzantine processes of one search can send, besides those that the algorithm
 * declares in `byzantineMessages`. A search cannot try all data, so it starts from the messages of
 * correct processes, which are called whole. A mixture combines the fields of whole messages, an
 * edit changes a whole message in one place, and a damaged message has a defect such as a wrong
 * type. See `forms.ts`, `edits.ts` and `damage.ts` in `../../messages/`.
 */
export interface Repertoire {
  /**
   * `own`: what the same process sends in that round if it is correct. `whole`: what any correct
   * process sends in that round or, with signatures, up to that round.
   */
  readonly sources: 'own' | 'whole';
  /** Mixtures are added in a round unless they multiply the number of inboxes by more than this. */
  readonly maxGrowth: number;
  /** Damaged messages, indexed by round and then by sender. */
  readonly damaged?: readonly (readonly (readonly MessageTerm[])[])[];
  /**
   * Edited messages by round, of which each execution has at most one. The other Byzantine
   * processes are silent in its inbox. The whole messages are then fixed, and come from
   * `SearchSpace.copySent`.
   */
  readonly edits?: readonly (readonly MessageTerm[] | undefined)[];
  /** Set if each edit is only tried in a few contexts, so that the search is not exhaustive. */
  readonly sample?: SampleSizes;
  /** Whether a local state includes the signatures that it has received. See `SignedTables`. */
  readonly tracksSignatures?: boolean;
  /** Whether the executions in which the algorithm throws are left out. */
  readonly skipsExceptions?: boolean;
}

export const OWN_MESSAGES: Repertoire = { sources: 'own', maxGrowth: 1 };

/** The size of a sample, indexed by round. */
export type SampleSizes = readonly {
  /** The number of configurations without an edit that the round starts from. */
  readonly configurations: number;
  /** The number of contexts for each edit. */
  readonly tries: number;
}[];
