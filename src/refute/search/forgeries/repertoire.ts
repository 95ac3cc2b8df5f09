import type { MessageTerm } from '../../messages/term.js';

/** Which messages the Byzantine processes of one search can send, besides the declared ones. */
export interface Repertoire {
  /**
   * `own`: what the same process sends in that round if it is correct. `whole`: what any correct
   * process sends in that round or, with signatures, up to that round.
   */
  readonly sources: 'own' | 'whole';
  /**
   * Mixtures are added in a round unless they multiply the number of inboxes by more than this.
   * With signatures, any number above 1 adds them in every round.
   */
  readonly mostGrowth: number;
  /** Further messages, indexed by round and then by sender. */
  readonly damaged?: readonly (readonly (readonly MessageTerm[])[])[];
  /**
   * Set for a search that looks for an attack and proves nothing. It has at most one forged message
   * per inbox, and leaves out the forms that have many mixtures.
   */
  readonly isSparse?: boolean;
  /** Whether the executions in which the algorithm throws are left out. */
  readonly skipsExceptions?: boolean;
}

export const OWN_MESSAGES: Repertoire = { sources: 'own', mostGrowth: 1 };
