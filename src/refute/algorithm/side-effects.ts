/** What is known about an algorithm's use of anything other than its arguments. */
export interface SideEffects {
  /** A variable outside the processes' states that the algorithm changes, as in `memo`. */
  readonly changes?: string;
  /** True if all processes had to share that variable. Then nothing can be proven. */
  readonly isShared?: boolean;
  /**
   * Why such changes were not looked for: the caller waived the check, the host cannot do it, or
   * the module is too large or has parts that cannot be read.
   */
  readonly unchecked?: 'waived' | 'host' | 'module';
  /** A source of randomness, time or I/O that the code can reach, as in `Math.random`. */
  readonly unrepeatable?: string;
}

/** The field `sideEffects` of a result, which is left out if there is nothing to report. */
export function reportedEffects(effects: SideEffects): { readonly sideEffects?: SideEffects } {
  return Object.keys(effects).length === 0 ? {} : { sideEffects: effects };
}

/** True if the complete check found that results depend on nothing but the execution. */
export function isDeterministic({ isShared, unchecked, unrepeatable }: SideEffects): boolean {
  return !isShared && unchecked === undefined && unrepeatable === undefined;
}
