/**
 * Something that a verdict depends on, but that could not be checked. A proof with assumptions is
 * conditional.
 */
export interface Assumption {
  /**
   * - `opaque`: a function or object whose content cannot be watched keeps no data between calls.
   * - `library`: a package or module keeps no data between calls, and gives repeatable results.
   * - `unrepeatable`: a source of randomness, time or I/O never affects a result.
   * - `unchecked`: no variable outside the states affects a result, which was not checked at all.
   * - `program`: a program that speaks the line protocol is deterministic.
   * - `printed-state`: the state that such a program prints is complete.
   * - `hash-seed`: every Python process has the same hash seed as in the search.
   * - `exception`: a process discards a Byzantine message that makes the algorithm throw.
   * - `whole-messages`: the edited messages do no harm in the executions that were not searched.
   * - `own-messages`: a Byzantine process only sends what it would send if it were correct.
   * - `vector-length`: a process discards a list that is longer than any correct one.
   * - `opaque-signature`: it does no harm that a Byzantine process can compute new hashes or tags.
   * - `unbuildable`: the well-formed messages that could not be built do no harm.
   */
  readonly kind:
    | 'opaque'
    | 'library'
    | 'unrepeatable'
    | 'unchecked'
    | 'program'
    | 'printed-state'
    | 'hash-seed'
    | 'exception'
    | 'whole-messages'
    | 'own-messages'
    | 'vector-length'
    | 'opaque-signature'
    | 'unbuildable';
  /** The variable, module or function that it is about, as the algorithm's code names it. */
  readonly subject: string;
  /** What kind of thing the subject is, as in "a bound function", or an example of its effect. */
  readonly detail?: string;
}
