/** What is known about an algorithm's use of anything other than its arguments. */
export interface SideEffects {
  /** A variable outside the processes' states that the algorithm changes, as in `memo`. */
  readonly changes?: string;
  /** True if all processes had to share that variable. Then nothing can be proven. */
  readonly isShared?: boolean;
  /**
   * Why the check was skipped: the caller waived it, the host does not support it, or the module is
   * too large or partly unreadable.
   */
  readonly unchecked?: 'waived' | 'host' | 'module';
  /** A source of randomness, time or I/O that the code can reach, as in `Math.random`. */
  readonly unrepeatable?: string;
  /**
   * Set for a program that speaks the line protocol. Its answers were cached by view, or merged by
   * the state that it prints.
   */
  readonly program?: 'views' | 'states';
  /** True if the loader saw `send` change its process's state. That is allowed, but often a bug. */
  readonly sendChangesState?: boolean;
}

/** The `sideEffects` field of a result, omitted if there is nothing to report. */
export function reportedEffects(effects: SideEffects): { readonly sideEffects?: SideEffects } {
  return Object.keys(effects).length === 0 ? {} : { sideEffects: effects };
}

/** True if the complete check found that results depend on nothing but the execution. */
export function isDeterministic({ isShared, unchecked, unrepeatable }: SideEffects): boolean {
  return !isShared && unchecked === undefined && unrepeatable === undefined;
}
